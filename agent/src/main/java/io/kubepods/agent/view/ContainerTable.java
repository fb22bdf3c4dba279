package io.kubepods.agent.view;

import io.kubepods.diagnosis.HumanUnits;
import io.kubepods.report.ContainerReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The table of containers on a page.
 *
 * @param query null on a pod's page, which has its problems above the table
 * @param hasRanks whether it has the order of OOM kills and evictions
 */
record ContainerTable(
        List<ContainerReport> rows, @Nullable NodeQuery query, boolean hasRanks, Instant now, List<Example> examples) {
    boolean isOfNode() {
        return query != null;
    }

    /** Returns "" unless the row is an example of the demo. */
    String caption(ContainerReport row) {
        return examples.stream()
                .filter(each -> each.container().equals(row.container()))
                .map(Example::caption)
                .findFirst()
                .orElse("");
    }

    static String delay(ContainerReport.Cpu cpu) {
        List<String> parts = new ArrayList<>();
        if (cpu.staysAtLimit()) {
            parts.add("always at its limit");
        } else if (cpu.throttleDelaySeconds() != null) {
            parts.add(HumanUnits.delay(cpu.throttleDelaySeconds()) + " by its limit");
        }
        if (cpu.keepsWaiting()) {
            parts.add("always waits for others");
        } else if (cpu.contentionDelaySeconds() != null) {
            parts.add(HumanUnits.delay(cpu.contentionDelaySeconds()) + " by others");
        }
        return String.join(", ", parts);
    }
}
