package io.kubepods.agent.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.kubepods.agent.metrics.exposition.Families;
import io.kubepods.agent.metrics.exposition.Family;
import io.kubepods.agent.metrics.exposition.MetricGroup;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetricGroupsTest {
    private static <T> List<String> namesWithout(MetricGroup group, List<Family<T>> families) {
        return new MetricSettings(Map.of(), Set.of(group))
                .select(families).stream().map(Family::name).toList();
    }

    @Test
    void theRowDecidesAndNotTheName() {
        List<Family<Object>> families = new Families<>()
                .add("kubepods_container_refills_total", _ -> 1)
                .group(MetricGroup.MEMORY_STAT)
                .add("kubepods_pod_memory_stat_bytes", _ -> 1)
                .toList();
        assertEquals(List.of("kubepods_pod_memory_stat_bytes"), namesWithout(MetricGroup.MEMORY_STAT, families));
        assertEquals(2, namesWithout(MetricGroup.PRESSURE, families).size());
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            audit,               kubepods_\\w+_(drift|finding)
            disk,                container_(blkio|fs)_\\w+
            memory-events,       kubepods_\\w+_(memory_events|memory_local_events|swap_events)_total
            memory-stat,         kubepods_\\w+_memory_(stat_bytes|(page_faults|refaults|scanned_pages)_total)
            network,             container_network_\\w+|kubepods_pod_(tcp_\\w+|sockets)
            pressure,            (kubepods_\\w+|container)_pressure_\\w+
            problems,            kubepods_\\w+_problems?|kubepods_alert\\w*
            throttle-histograms, kubepods_\\w+_cpu_throttle_(tick_ratio|ticks_total)
            """)
    void eachGroupLeavesOutWhatItWasReleasedWith(String group, String names) {
        List<Family<?>> released = Stream.concat(AllFamilies.ofTheNode(), AllFamilies.ofCadvisor())
                .filter(family -> family.name().matches(names))
                .toList();
        assertFalse(released.isEmpty());
        released.forEach(family -> assertEquals(List.of(), namesWithout(MetricGroup.of(group), List.of(family))));
    }
}
