package io.kubepods.agent.view;

import io.kubepods.report.ContainerReport;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The table of containers on a page.
 *
 * @param query null on a pod's page, which has its problems above the table
 * @param hasRanks whether it has the order of OOM kills and evictions
 */
record ContainerTable(List<ContainerReport> rows, @Nullable NodeQuery query, boolean hasRanks, Instant now) {
    boolean isOfNode() {
        return query != null;
    }
}
