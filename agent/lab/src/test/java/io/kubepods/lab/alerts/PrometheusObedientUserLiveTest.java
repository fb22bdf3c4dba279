package io.kubepods.lab.alerts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.agent.alert.ObedientUser;
import io.kubepods.agent.support.Rules;
import io.kubepods.agent.support.WorkloadAlerts;
import io.kubepods.lab.alerts.FiringAlerts.Firing;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The alerts that an {@link ObedientUser} reads are those of a real Prometheus, at each scrape. The seeds cover each kind of need. */
class PrometheusObedientUserLiveTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 9, 10, 12, 18, 21, 26, 27})
    void theRulesFireAsTheStoriesAssume(long seed, @TempDir Path directory) throws IOException, InterruptedException {
        try (ObedientUser user = new ObedientUser(directory, seed)) {
            user.play();
            try (FiringAlerts real =
                    new FiringAlerts(directory, user.nodes, (node, _) -> Map.of("instance", "node-" + node))) {
                List<Firing> all = real.of(Rules.WORKLOADS);
                for (int scrape = 0; scrape < user.alerts.size(); scrape++) {
                    assertEquals(user.alerts.get(scrape), firing(all, scrape), "scrape " + scrape);
                }
            }
        }
    }

    private static List<WorkloadAlerts.Firing> firing(List<Firing> all, int scrape) {
        return all.stream()
                .filter(each -> each.from() <= scrape && scrape < each.to())
                .map(each -> WorkloadAlerts.Firing.of(
                        each.labels().getOrDefault("alert", ""),
                        each.labels(),
                        each.values().getOrDefault(scrape, Double.NaN)))
                .sorted(Comparator.comparing(WorkloadAlerts.Firing::id))
                .toList();
    }
}
