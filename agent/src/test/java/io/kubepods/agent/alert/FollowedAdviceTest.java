package io.kubepods.agent.alert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Diagnosed;
import io.kubepods.PlainNode;
import io.kubepods.agent.kubernetes.pods.QuantityReader;
import io.kubepods.agent.support.SpecForm;
import io.kubepods.agent.support.TestContainer;
import io.kubepods.agent.support.TestPod;
import io.kubepods.diagnosis.needs.Basis.Kind;
import io.kubepods.diagnosis.report.AdviceReport;
import io.kubepods.diagnosis.report.AdviceReport.Setting;
import io.kubepods.diagnosis.sizing.ResourceSetting;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.node.StringNode;

/**
 * Advice ends when it was followed. Each case causes one kind of raise, sets all raises in place, and lets the same
 * program run with enough of the resource.
 */
@Tag("long")
class FollowedAdviceTest extends CrowdedScenario {
    private static final int MINUTE = 60;

    /** A program on a pod. Its work of one second depends on whether the advice has cured its shortage. */
    private record Program(TestPod pod, Consumer<Boolean> second) {}

    /** A cause of a raise, with the reason that the advice gives for it. */
    enum Cause {
        BURSTS(Kind.THROTTLED),
        OVERLOAD(Kind.THROTTLED),
        POD_LEVEL_BURSTS(Kind.THROTTLED_BY_POD),
        NEIGHBOURS(Kind.CPU_CONTENTION),
        USE_ABOVE_CPU_REQUEST(Kind.USUAL_CPU),
        USE_ABOVE_MEMORY_REQUEST(Kind.WORKING_SET),
        NEAR_LIMIT(Kind.RAISED_WITH_PROBLEM),
        HEAP(Kind.RAISED_WITH_PROBLEM),
        OOM_KILL(Kind.OOM_KILL),
        POD_LEVEL_OOM_KILL(Kind.OOM_KILL),
        REFAULTS(Kind.REFAULTS),
        MEMORY_PRESSURE(Kind.MEMORY_PRESSURE);

        private final Kind reason;

        Cause(Kind reason) {
            this.reason = reason;
        }
    }

    private long refaultedPages;

    @ParameterizedTest
    @EnumSource
    void noRaiseFollowsTheFirst(Cause cause) throws IOException {
        Program program = start(cause);
        pass(16, () -> cause == Cause.NEIGHBOURS ? 950 : 0, () -> program.second.accept(false));
        List<Setting> advice = raises();
        assertTrue(advice.stream().anyMatch(each -> each.isBecauseOf(cause.reason)), advice::toString);

        follow(advice, program.pod.main);
        pass(2, () -> 0, () -> program.second.accept(true));
        for (int minute = 2; minute < 75; minute += 4) { // longer than the hour that the advice looks back
            assertEquals(List.of(), raises(), minute + " minutes after " + advice);
            pass(4, () -> 0, () -> program.second.accept(true));
        }
        assertEquals(
                List.of(),
                node.report("api-0").problems().stream()
                        .flatMap(each -> each.raise().stream())
                        .toList());
    }

    private List<Setting> raises() {
        return Diagnosed.reports(node.agent.sampler()).advice().containers().stream()
                .filter(each -> each.pod().equals("api-0"))
                .flatMap(AdviceReport.Container::allSettings)
                .filter(each -> each.is(ResourceSetting.Change.RAISE))
                .toList();
    }

    private static void follow(List<Setting> advice, TestContainer container) {
        container.resize(
                amount(advice, "requests.cpu", container.requestMillis()),
                amount(advice, "limits.cpu", container.cpuMillis()),
                amount(advice, "requests.memory", container.requestMebibytes()),
                amount(advice, "limits.memory", container.mebibytes()));
    }

    /** Returns the recommended millicores or mebibytes, or else the current ones. */
    private static int amount(List<Setting> advice, String setting, int current) {
        return advice.stream()
                .filter(each -> each.setting().endsWith(setting))
                .map(each -> Objects.requireNonNull(QuantityReader.amount(StringNode.valueOf(each.recommended())))
                        .doubleValue())
                .map(amount -> (int) Math.round(setting.endsWith("cpu") ? 1_000 * amount : amount / (1 << 20)))
                .findAny()
                .orElse(current);
    }

    private Program start(Cause cause) {
        TestPod pod =
                node.create("Deployment", "shop", "api-0").withLimits(200, 512).withRequests(100, 256);
        TestContainer main = pod.main;
        switch (cause) {
            case POD_LEVEL_BURSTS, POD_LEVEL_OOM_KILL -> pod.writtenAs(SpecForm.POD_LEVEL);
            case NEIGHBOURS, USE_ABOVE_CPU_REQUEST -> pod.withLimits(0, 512).withRequests(100, 256);
            case REFAULTS -> pod.withLimits(200, 4_096);
            case HEAP -> pod.withVariable("JAVA_TOOL_OPTIONS", "-Xmx512m");
            default -> {}
        }
        pod.start().withPort();
        TestPod neighbour = server("checkout-0", 1_000);
        return new Program(pod, isCured -> {
            switch (cause) {
                case BURSTS, POD_LEVEL_BURSTS -> main.addWork(inBurst(600), 1);
                case OVERLOAD -> main.addSteadyWork(isCured ? 180 : 300, 4);
                case NEIGHBOURS -> {
                    main.run(300, isCured ? 0 : 400);
                    neighbour.main.run(12_000, 0);
                }
                case USE_ABOVE_CPU_REQUEST -> main.run(400, 0);
                case USE_ABOVE_MEMORY_REQUEST -> main.use(350);
                case NEAR_LIMIT -> main.use(500);
                case HEAP -> main.use(200);
                case OOM_KILL, POD_LEVEL_OOM_KILL -> {
                    main.use(isCured ? 510 : 200);
                    if (node.second() == 12 * MINUTE) {
                        main.oomKill();
                    }
                }
                case REFAULTS -> useCache(main, isCured ? 7_000 : 3_596, isCured ? 0 : 50_000);
                case MEMORY_PRESSURE -> {
                    main.use(440);
                    if (!isCured) {
                        main.losePages(300);
                        node.node.count(main.path(), PlainNode.Event.MAX, 100);
                    }
                }
            }
        });
    }

    /** One second of a database with 500 MiB of its own and this much cache, which reads so many pages again. */
    private void useCache(TestContainer database, long mebibytes, long pages) {
        refaultedPages += pages;
        long cache = mebibytes << 20;
        node.node.write(database.path(), "memory.current", (cache + (500L << 20)) + "\n");
        node.node.write(database.path(), "memory.stat", """
                anon %d
                file %d
                shmem 0
                active_file %d
                inactive_file %d
                pgsteal %d
                workingset_refault_file %d
                """.formatted(
                        500L << 20, cache, cache / 2, cache / 2, refaultedPages, refaultedPages));
        if (pages > 0) {
            node.node.count(database.path(), PlainNode.Event.MAX, 100);
            node.addPressure(database.path(), "memory.pressure", 200);
        }
    }
}
