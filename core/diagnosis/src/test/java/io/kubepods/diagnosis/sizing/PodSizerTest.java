package io.kubepods.diagnosis.sizing;

import static io.kubepods.model.kubelet.Resource.CPU;
import static io.kubepods.model.kubelet.Resource.MEMORY;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.diagnosis.needs.Basis.Kind;
import io.kubepods.diagnosis.needs.Needs;
import io.kubepods.diagnosis.needs.Needs.Need;
import io.kubepods.model.kubelet.ContainerSpec;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.QosClass;
import io.kubepods.model.kubelet.Quantities;
import io.kubepods.model.kubelet.Resources;
import io.kubepods.model.kubelet.Workload;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Amounts are the CPU request and limit in thousandths of a core, and the memory request and limit in MiB. The node has 8 cores and 16Gi. */
class PodSizerTest {
    private static long[] amounts(String text) {
        long[] amounts =
                Stream.of(text.split(" ", -1)).mapToLong(Long::parseLong).toArray();
        return new long[] {amounts[0], amounts[1], Math.max(-1, amounts[2] << 20), Math.max(-1, amounts[3] << 20)};
    }

    private static Recommendation size(String spec, String needed, Kind cpuLimit) {
        long[] inSpec = amounts(spec);
        long[] need = amounts(needed);
        Resources resources = new Resources(
                CPU.amounts(inSpec[0]).replacedBy(MEMORY.amounts(inSpec[2])),
                CPU.amounts(inSpec[1]).replacedBy(MEMORY.amounts(inSpec[3])));
        PodSizer sizer = new PodSizer(
                PodSpec.of(List.of(), List.of(new ContainerSpec("c", resources, false))),
                new Quantities(8_000, 16L << 30),
                16L << 30);
        Needs needs = new Needs(
                new Need(need[0], Kind.USUAL_CPU),
                new Need(need[1], cpuLimit),
                new Need(need[2], Kind.WORKING_SET),
                new Need(need[3], Kind.MEMORY_NEED),
                Needs.WINDOW);
        sizer.add("c", needs, Set.of(), null);
        return sizer.result("", "", Workload.NONE).containers().getFirst();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "needs are round,             2000 4000 4096 8192, 21 100 300 345,         21 100 304 352",
        "exclusive CPUs stay,         4000 4000 8192 8192, 21 100 300 345,         4000 4000 352 352",
        "and stay whole,              4000 4000 8192 8192, 3000 4100 8000 9000,    5000 5000 9216 9216",
        "shared CPUs fall,            1500 1500 512 512,   21 333 300 345,         340 340 352 352",
        "Burstable stays,             100 200 512 512,     500 500 300 345,        490 500 352 352",
        "high limits are whole cores, 100 200 100 -1,      100 1200 100 115,       100 2000 100 116",
        "the node is too small,       4000 4000 8192 8192, 9000 9000 20000 23000,  8000 8000 16384 16384"
    })
    void needs(String name, String spec, String needed, String expected) {
        assertEquals(expected, values(size(spec, needed, Kind.CPU_BURSTS), ResourceSetting::need));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "an agent lowers nothing, 2000 4000 4096 8192, 21 100 300 345,   2000 4000 4096 8192",
        "Burstable stays,         100 200 512 512,     500 500 300 345,  490 500 512 512",
        "BestEffort stays,        -1 -1 -1 -1,         500 500 300 345,  -1 -1 -1 -1",
        "no limit is added,       100 200 100 -1,      100 1200 100 115, 100 2000 100 -1"
    })
    void changes(String name, String spec, String needed, String expected) {
        assertEquals(expected, values(size(spec, needed, Kind.CPU_BURSTS), ResourceSetting::applied));
    }

    private static String values(Recommendation advice, ToLongFunction<ResourceSetting> which) {
        return which.applyAsLong(advice.request(CPU)) + " " + which.applyAsLong(advice.limit(CPU)) + " "
                + (which.applyAsLong(advice.request(MEMORY)) >> 20) + " "
                + (which.applyAsLong(advice.limit(MEMORY)) >> 20);
    }

    @Test
    void aThrottledContainerMayDropItsLimit() {
        assertEquals(
                List.of(new SideEffect.WithoutCpuLimit(QosClass.GUARANTEED, QosClass.BURSTABLE, 875)),
                size("500 500 2048 2048", "600 900 100 115", Kind.THROTTLED).notes());
    }
}
