package io.kubepods.agent.termination;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.SimulatedNode;
import io.kubepods.diagnosis.problems.TerminationProblems;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ends that look like a failed probe, but were caused on the node. The exam has the mark of systemd-oomd, which needs a real cgroup. */
class KillersTest extends TerminationsNode {
    private static final String SPEC = ALWAYS + ", containers: [{name: main, livenessProbe: {}}]";
    private static final String TALOS =
            "[talos] Sending SIGKILL to cgroup {\"component\": \"controller-runtime\", \"controller\": \"runtime.OOMController\","
                    + " \"cgroup\": \"/sys/fs/cgroup/kubepods/burstable/pod%s\"}";

    private final Deque<String> kernelLog = new ArrayDeque<>();

    private void watchLog() {
        sampler.settings().watch(SimulatedNode.kernelLog(kernelLog));
        ticks(1);
    }

    private void print(int priority, String text) {
        kernelLog.add(priority + "," + nanos() / 1_000_000_000 + "," + nanos() / 1_000 + ",-;" + text + "\n");
    }

    private String verdictAfter(int code) {
        end("", SPEC, exit(1, code, "Error, startedAt: NOW-100"));
        return verdict();
    }

    private String verdict() {
        return causes() + " " + TerminationProblems.problem(last()).id();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # the line's priority, its pod, a text before it, the seconds until the end, the exit code
            12 | 1 | ''       |  1 | 137 | killed oom_handler_killed
            12 | 2 | ''       |  1 | 137 | killed probe_failed
            12 | 1 | ''       | 60 | 137 | killed probe_failed
            12 | 1 | ''       |  1 |   1 | error error
            12 | 1 | 'echo: ' |  1 | 137 | killed probe_failed
             4 | 1 | ''       |  1 | 137 | killed probe_failed
            """)
    void talosMustNameThisPodAtThisTime(int priority, int pod, String before, int seconds, int code, String verdict) {
        watchLog();
        print(priority, before + TALOS.formatted(uid(pod)));
        ticks(seconds);
        assertEquals(verdict, verdictAfter(code));
    }

    @Test
    void aKillByTalosSurvivesARestartOfTheAgent() throws IOException {
        watchLog();
        print(12, TALOS.formatted(uid(1)));
        verdictAfter(137);
        restartAgent();
        assertHas("killed for memory by Talos' OOM handler. The kernel log says", line());
        assertEquals(List.of(), lastContainer().probes());
    }

    /** A busy kubelet may remove the killed container with its sandbox before it has written a status. */
    @ParameterizedTest
    @CsvSource({"1, killed oom_handler_killed", "2, unknown ended"})
    void aKillByTalosNeedsNoExitCode(int killedPod, String verdict) {
        watchLog();
        show("", SPEC, mains(running("main", 1)));
        print(12, TALOS.formatted(uid(killedPod)));
        end("", SPEC, mains(running("main", 2)));
        assertEquals(verdict, verdict());
    }

    /** Talos may kill the agent too. */
    @Test
    void aLaterAgentFindsTheLine() {
        print(12, TALOS.formatted(uid(1)));
        node.remove(containerPath(1, 1));
        pods.put(pod(1, "", SPEC, exit(1, 137, "Error, startedAt: NOW-100")));
        node.clock.advanceSeconds(50);
        installAgent();
        watchLog();
        ticks(14);
        assertEquals("killed oom_handler_killed", verdict());
    }

    @ParameterizedTest
    @CsvSource({
        "6.18.1-talos, NOW+1, killed oom_handler_killed",
        "6.18.1-talos, NOW-101, killed probe_failed",
        "6.18.1, NOW+1, stopped stopped"
    })
    void withoutTheLogALostSandboxOnTalosIsAHint(String kernel, String sandboxSince, String verdict)
            throws IOException {
        Files.writeString(node.procfs.resolve("sys/kernel/osrelease"), kernel);
        installAgent();
        ticks(20);
        end(
                "",
                SPEC,
                "conditions: [{type: PodReadyToStartContainers, status: 'True', lastTransitionTime: " + sandboxSince
                        + "}], " + exit(1, 137, "Error, startedAt: NOW-100"));
        assertEquals(verdict, verdict());
        assertHas(verdict.startsWith("killed") ? "Suspicion" : "sandbox was lost", line());
    }

    @ParameterizedTest
    @CsvSource({
        "earlyoom, 9, 143, killed oom_handler_killed",
        "earlyoom, 9, 137, killed oom_handler_killed",
        "earlyoom, 9, 1, error error",
        "earlyoom, 40, 143, killed probe_failed",
        "cron, 9, 143, killed probe_failed"
    })
    void earlyoomIsSuspectedIfLittleMemoryWasAvailable(String service, int percent, int code, String verdict)
            throws IOException {
        node.cgroup("system.slice/" + service + ".service");
        Files.writeString(node.procfs.resolve("meminfo"), "MemTotal: 100000 kB\nMemAvailable: " + percent + "000 kB\n");
        ticks(12);
        assertEquals(verdict, verdictAfter(code));
    }

    @ParameterizedTest
    @CsvSource({
        "137, killed stopped_for_cgroup_drivers",
        "0, exited stopped_for_cgroup_drivers",
        "1, error error",
    })
    void aContainerOutsideItsPodIsNotSuspectedOfAFailedProbe(int code, String verdict) {
        String outside = "system.slice/" + podPath(1).replaceAll(".*/", "") + ":cri-containerd:" + id(1);
        node.remove(containerPath(1, 1));
        node.cgroup(outside);
        ticks(12);
        node.remove(outside);
        show("", SPEC, exit(1, code, "Error, startedAt: NOW-100"));
        ticks(14);
        assertEquals(verdict, verdict());
        assertHas("cgroup drivers of the kubelet and the container runtime differ", line());
    }
}
