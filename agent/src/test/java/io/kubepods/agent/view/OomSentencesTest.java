package io.kubepods.agent.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.cgroup.Value;
import io.kubepods.oom.OomCause;
import io.kubepods.oom.OomIncident;
import io.kubepods.oom.log.OomKill;
import io.kubepods.oom.log.OomKill.Role;
import io.kubepods.oom.log.OomKill.Scope;
import io.kubepods.oom.log.OomMemory;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The sentences that describe an OOM. */
class OomSentencesTest {
    private static final long MEBI = 1 << 20;

    private static OomKill victim(String command, @Nullable OomMemory memory) {
        return new OomKill(
                7, 6, 5, Role.VICTIM, Scope.CGROUP, 4_711, command, 0, 985, 4 * MEBI, 0, 0, "/a", "/a/b", memory);
    }

    private static OomIncident incident(
            String pod,
            String container,
            OomCause cause,
            long kills,
            long limit,
            String source,
            long unattributed,
            @Nullable OomKill victim) {
        return new OomIncident(
                Instant.EPOCH,
                pod.isEmpty() ? "" : "shop",
                pod,
                "",
                container,
                "",
                cause,
                kills,
                limit,
                source,
                unattributed,
                victim);
    }

    @Test
    void describesAllThatIsKnown() {
        OomMemory memory = new OomMemory(8 * MEBI, 8 * MEBI, 4 * MEBI, 2 * MEBI, MEBI, 204_500);
        assertEquals(
                "OOM kill in shop/order-api-0/api: the pod reached its memory limit of 8Mi; raise"
                        + " spec.resources.limits.memory, or find out what fills the memory."
                        + " The kernel killed process 4711 (java, anon 4Mi, oom_score_adj 985) and at least 2 others."
                        + " Memory usage was 8Mi, anon 4Mi, file 2Mi, including shmem 1Mi, kernel 200Ki.",
                OomSentences.of(incident(
                        "order-api-0",
                        "api",
                        OomCause.POD_LIMIT,
                        4,
                        8 * MEBI,
                        "spec.resources.limits.memory",
                        Value.ABSENT,
                        victim("java", memory))));
    }

    /** runc's and youki's own first process is still in the container. */
    @ParameterizedTest
    @ValueSource(strings = {"runc:[2:INIT]", "runc:[1:CHILD]", "youki:[2:INIT]"})
    void saysThatTheContainerCouldNotStart(String command) {
        String sentence = OomSentences.of(incident(
                "order-api-0", "api", OomCause.CONTAINER_LIMIT, 1, MEBI, "", Value.ABSENT, victim(command, null)));
        assertEquals(
                "The kernel killed process 4711 (" + command
                        + ", anon 4Mi, oom_score_adj 985). The container could not start within its memory limit.",
                sentence.substring(sentence.indexOf("The kernel")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "INNER_LIMIT | docker/3f2a | | cgroup docker/3f2a inside the container reached its own memory limit of 64Mi;"
                        + " raise that limit, not the container's",
                "INNER_LIMIT | '' | | a cgroup inside the container reached its own memory limit of 64Mi;"
                        + " raise that limit, not the container's",
                "CONTAINER_LIMIT | its limits.memory | | the container reached its memory limit of 64Mi;"
                        + " raise its limits.memory, or find out what fills the memory",
                "CONTAINER_LIMIT | '' | | the container reached its memory limit of 64Mi;"
                        + " raise the limit, or find out what fills the memory",
                "POD_LIMIT | spec.resources.limits.memory | 209408000 | the pod reached its memory limit of 64Mi, and 200Mi of"
                        + " that are files of earlier containers in memory volumes; delete them, or raise"
                        + " spec.resources.limits.memory",
                "QOS_LIMIT | '' | | the pods of its QoS class reached their shared memory limit of 64Mi",
                "NODE_ALLOCATABLE | '' | | all pods together reached their memory limit of 64Mi; raise the pods'"
                        + " requests.memory to what they use, so that fewer pods are scheduled to the node",
            })
    void namesTheLimitAndWhatToChange(OomCause cause, String source, @Nullable Long unattributed, String reason) {
        long bytes = unattributed == null ? Value.ABSENT : unattributed;
        assertEquals(reason, OomSentences.reason(incident("p", "c", cause, 1, 64 * MEBI, source, bytes, null)));
    }

    /** The kubelet computes it from the node's memory, so it is never a round number. */
    @Test
    void roundsTheLimitOfAllPods() {
        String reason = OomSentences.reason(
                incident("p", "c", OomCause.NODE_ALLOCATABLE, 1, 1121404L << 10, "", Value.ABSENT, null));
        assertTrue(reason.startsWith("all pods together reached their memory limit of 1.07Gi;"), reason);
    }

    /** The kernel counts the first process of a group kill twice. */
    @ParameterizedTest
    @CsvSource({"1, ''", "2, ''", "3, ' At least 2 processes were killed.'"})
    void countsTheKilledProcesses(long kills, String text) {
        assertEquals(
                "OOM kill in a deleted pod: cause unknown." + text,
                OomSentences.of(incident("", "", OomCause.UNKNOWN, kills, Value.ABSENT, "", Value.ABSENT, null)));
    }

    @Test
    void leavesOutWhatIsNotKnown() {
        assertEquals(
                "OOM kill in shop/order-api-0 (container unknown): the node ran out of memory; raise the pods'"
                        + " requests.memory to what they use, so that fewer pods are scheduled to the node. The kernel"
                        + " killed process 4711 (java, anon 4Mi, oom_score_adj 985).",
                OomSentences.of(incident(
                        "order-api-0",
                        "",
                        OomCause.NODE,
                        Value.ABSENT,
                        Value.ABSENT,
                        "",
                        Value.ABSENT,
                        victim("java", null))));
    }

    @Test
    void leavesOutAnUnknownLimit() {
        assertEquals(
                "a cgroup inside the container reached its own memory limit; raise that limit, not the container's",
                OomSentences.reason(incident("p", "c", OomCause.INNER_LIMIT, 1, Value.ABSENT, "", Value.ABSENT, null)));
    }
}
