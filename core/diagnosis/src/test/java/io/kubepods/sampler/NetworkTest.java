package io.kubepods.sampler;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.kernel.ErrorCounts.Kind;
import io.kubepods.linux.procfs.NetDev;
import io.kubepods.linux.procfs.NetworkNamespace;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.node.InterfaceState;
import io.kubepods.measure.node.NodeModel;
import io.kubepods.measure.node.PodState;
import io.kubepods.measure.readers.Extra;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Whose traffic and connections are exported: those of the node, and of pods with a network of their own. */
class NetworkTest extends DiagnosedScenario {
    private static final int SYSTEMD = 1;

    private int rounds;

    @BeforeEach
    void makeNode() {
        network(SYSTEMD, 7);
    }

    @AfterEach
    void noFileStaysOpen() {
        assertEquals(node.keptDescriptors(), node.openDescriptors());
    }

    /** Gives a process a network of its own, which has received and sent so much. */
    private void network(int pid, long amount) {
        node.network(
                pid,
                "dev",
                "    lo: 1 1 0 0 0 0 0 0 1 1 0 0 0 0 0 0\n  eth0: " + amount
                        + " 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16\n");
        node.network(pid, "snmp", "Tcp: InSegs OutSegs RetransSegs\nTcp: 1 " + amount + " 3\n");
        node.network(pid, "netstat", "TcpExt: ListenOverflows ListenDrops TCPSynRetrans\nTcpExt: 4 5 600\n");
        node.network(pid, "sockstat", "TCP: inuse 6 orphan 0 tw 7 alloc 8 mem 9\nUDP: inuse 10 mem 0\n");
    }

    /** Adds a container that is newer than all others. Its first process is 100 + its number. */
    private int container(int pod, int container, String command) {
        String path = containerPath(pod, container);
        node.cgroup(path);
        node.init(path, 100 + container, command);
        return 100 + container;
    }

    private void remove(int pod, int container) {
        node.remove(containerPath(pod, container));
        node.end(100 + container);
    }

    /** The received bytes by pod and number of its sandbox; those of the node without either. */
    private Map<String, Long> received() {
        node.clock.advanceSeconds(1);
        return node.sampler.sample(SampledNode.CADVISOR, model -> {
            Map<String, Long> received = new TreeMap<>();
            for (InterfaceState each : model.shownInterfaces()) {
                ContainerState sandbox = each.sandbox();
                String number = sandbox == null
                        ? ""
                        : " " + Integer.parseInt(sandbox.id().substring(0, 12), 16);
                received.put(
                        (each.pod() == null ? "node" : each.pod().name()) + number,
                        each.counters().get(NetDev.Counter.RECEIVED_BYTES));
            }
            return received;
        });
    }

    /** A value of all pods, without absent ones. */
    private Map<String, Long> connections(ToLongFunction<NetworkNamespace> value) {
        node.clock.advanceSeconds(60);
        return node.sampler.sample(Extra.OF_DIAGNOSIS, model -> {
            Map<String, Long> values = new TreeMap<>();
            for (PodState pod : model.shownPods()) {
                if (value.applyAsLong(pod.network()) != Value.ABSENT) {
                    values.put(pod.name(), value.applyAsLong(pod.network()));
                }
            }
            return values;
        });
    }

    @Test
    void nodeAndPods() {
        network(container(1, 1, "pause"), 1_000);
        container(1, 2, "java"); // its files are not needed
        network(container(2, 3, "pause"), 3_000);
        node.name(uid(1), "cart", Map.of(id(2), "cart"));
        node.name(uid(2), "shop", Map.of());
        assertEquals(Map.of("node", 7L, "cart 1", 1_000L, "shop 3", 3_000L), received());

        assertEquals(Map.of("cart", 1_000L, "shop", 3_000L), connections(NetworkNamespace::sentSegments));
        assertEquals(Map.of("cart", 3L, "shop", 3L), connections(NetworkNamespace::retransmittedSegments));
        assertEquals(Map.of("cart", 4L, "shop", 4L), connections(NetworkNamespace::listenOverflows));
        assertEquals(Map.of("cart", 5L, "shop", 5L), connections(NetworkNamespace::listenDrops));
        assertEquals(Map.of("cart", 7L, "shop", 7L), connections(NetworkNamespace::timeWaitSockets));
        assertEquals(Map.of("cart", 6L, "shop", 6L), connections(NetworkNamespace::tcpSockets));
        assertEquals(Map.of("cart", 10L, "shop", 10L), connections(NetworkNamespace::udpSockets));
        assertEquals(Map.of(), node.errors());
    }

    @Test
    void explanationNamesDroppedConnectionsAndLostSegments() {
        int pid = container(1, 1, "pause");
        container(1, 2, "java");
        network(pid, 1_000);
        node.name(uid(1), "cart", Map.of(id(2), "cart"));
        assertEquals(List.of(), problemsAMinuteLater(), "the overflows may be old");

        node.network(pid, "snmp", "Tcp: InSegs OutSegs RetransSegs\nTcp: 1 20000 1599\n");
        assertEquals(List.of(), problemsAMinuteLater(), "without 600 attempts to connect");
        node.network(pid, "snmp", "Tcp: InSegs OutSegs RetransSegs\nTcp: 1 20000 1600\n");
        assertEquals(List.of("pod retransmissions: had to send 5 % of its TCP segments again"), problemsAMinuteLater());

        node.network(pid, "netstat", "TcpExt: ListenOverflows ListenDrops TCPSynRetrans\nTcpExt: 5 5 1600\n");
        assertEquals(
                List.of("pod listen_overflows: dropped 5 attempts to connect since it started"),
                problemsAMinuteLater());
        node.clock.advanceNanos(TimeUnit.HOURS.toNanos(1));
        assertEquals(List.of(), problemsAMinuteLater());
    }

    private List<String> problemsAMinuteLater() {
        node.clock.advanceSeconds(60);
        return problems();
    }

    @Test
    void socketsOfBothVersionsAreAddedUp() {
        for (int pid : new int[] {SYSTEMD, container(1, 1, "pause")}) {
            network(pid, pid);
            node.network(pid, "sockstat6", "TCP6: inuse 20\nUDP6: inuse 30\n");
        }
        network(container(2, 2, "pause"), 1);
        assertEquals(Map.of(uid(1), 26L), connections(NetworkNamespace::tcpSockets)); // the other one's file is missing
        assertEquals(Map.of(uid(1), 40L), connections(NetworkNamespace::udpSockets));
        assertEquals(Map.of(uid(1), 7L, uid(2), 7L), connections(NetworkNamespace::timeWaitSockets));
    }

    @Test
    void aPodOnTheNodesNetworkHasNoTrafficOfItsOwn() {
        node.sharesNetwork(container(1, 1, "pause"), SYSTEMD);
        node.name(uid(1), "proxy", Map.of());
        assertEquals(Map.of("node", 7L), received());
        assertEquals(Map.of(), connections(NetworkNamespace::sentSegments));
    }

    /** Then it cannot be told whether a pod uses it. */
    @Test
    void withoutTheNodesNetworkThereIsNothing() {
        network(container(1, 1, "pause"), 1_000);
        node.name(uid(1), "cart", Map.of());
        node.end(SYSTEMD);
        assertEquals(Map.of(), received());
        assertEquals(Map.of(), connections(NetworkNamespace::sentSegments));
        network(SYSTEMD, 8);
        assertEquals(Map.of("node", 8L, "cart 1", 1_000L), received());
    }

    @Test
    void withoutASandboxTheNewestContainerCounts() {
        network(container(1, 1, "java"), 1_000);
        node.sharesNetwork(container(1, 2, "sh"), 101);
        node.name(uid(1), "cart", Map.of(id(1), "cart", id(2), "debug"));
        assertEquals(Map.of("node", 7L, "cart", 1_000L), received());
        remove(1, 2);
        assertEquals(Map.of("node", 7L, "cart", 1_000L), received());
    }

    @Test
    void aNewSandboxHasANewNetwork() {
        network(container(1, 1, "pause"), 1_000);
        network(container(1, 2, "java"), 1_000);
        node.name(uid(1), "cart", Map.of(id(2), "cart"));
        assertEquals(Map.of("node", 7L, "cart 1", 1_000L), received());

        node.end(101);
        network(container(1, 3, "pause"), 50);
        assertEquals(Map.of("node", 7L, "cart 1", 1_000L), received()); // the new one is not yet recognized
        assertEquals(Map.of("node", 7L, "cart 3", 50L), received());
        assertEquals(Map.of("cart", 50L), connections(NetworkNamespace::sentSegments));
    }

    /** CRI-O leaves the sandbox's cgroup empty. */
    @Test
    void aContainerIsInTheNetworkOfTheSandboxBefore() {
        emptySandbox(1);
        String container = podPath(1) + "/crio-" + id(2) + ".scope";
        node.cgroup(container);
        node.init(container, 102, "java");
        network(102, 1_000);
        node.name(uid(1), "cart", Map.of(id(2), "cart"));
        received();
        assertEquals(Map.of("node", 7L, "cart 1", 1_000L), received());

        emptySandbox(3);
        received();
        assertEquals(Map.of("node", 7L), received());
        assertEquals(Map.of(), connections(NetworkNamespace::sentSegments));
    }

    private void emptySandbox(int number) {
        String path = podPath(1) + "/crio-" + id(number) + ".scope";
        node.cgroup(path);
        node.write(path, "cgroup.events", "populated 0\nfrozen 0\n");
    }

    @Test
    void anotherProcessWithTheSameNumberIsNotThePods() {
        network(container(1, 1, "pause"), 1_000);
        node.name(uid(1), "cart", Map.of());
        assertEquals(Map.of("node", 7L, "cart 1", 1_000L), received());
        node.end(101);
        network(101, 9_999);
        assertEquals(Map.of("node", 7L), received());
        assertEquals(Map.of(), connections(NetworkNamespace::sentSegments));
    }

    /** The agent's own container, whose process 1 is not the node's. */
    @Test
    void inItsOwnPidNamespaceTheAgentDoesNotKnowTheNode() {
        String path = containerPath(1, 1);
        node.cgroup(path);
        node.init(path, SYSTEMD, "java");
        node.name(uid(1), "agent", Map.of(id(1), "agent"));
        assertEquals(Map.of(), received());
        node.cgroup(containerPath(2, 2));
        node.write(containerPath(2, 2), "cgroup.procs", "0\n");
        node.remove(path);
        assertEquals(Map.of(), received());
    }

    @Test
    void interfacesOfAPodNeedItsName() {
        network(container(1, 1, "pause"), 1_000);
        assertEquals(Map.of("node", 7L), received());
        node.name(uid(1), "cart", Map.of());
        assertEquals(Map.of("node", 7L, "cart 1", 1_000L), received());
    }

    @Test
    void aPodWithAnyNumberOfInterfacesTakesNoMoreTime() {
        int pid = container(1, 1, "pause");
        StringBuilder interfaces = new StringBuilder();
        for (int i = 0; i < 10_000; i++) {
            interfaces.append("dummy").append(i).append(": 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16\n");
        }
        node.network(pid, "dev", interfaces.toString());
        node.name(uid(1), "cart", Map.of());
        received();
        assertEquals(65, (int) node.sampler.sample(
                SampledNode.CADVISOR, model -> model.shownInterfaces().size()));
        assertEquals(1, Collections.frequency(node.reads, "proc/" + pid + "/net/dev"));
    }

    /** gVisor and Kata handle the pod's connections themselves, so the kernel's zeros mean nothing. */
    @Test
    void anUnusedTcpStackSaysNothing() {
        int pid = container(1, 1, "exe");
        network(pid, 1_000);
        node.network(pid, "snmp", "Tcp: InSegs OutSegs RetransSegs\nTcp: 0 0 0\n");
        node.network(pid, "sockstat", "TCP: inuse 0 orphan 0 tw 0 alloc 8 mem 9\nUDP: inuse 0 mem 0\n");
        node.name(uid(1), "cart", Map.of());
        assertEquals(Map.of(), connections(NetworkNamespace::retransmittedSegments));
        assertEquals(Map.of(), connections(NetworkNamespace::listenDrops));
        assertEquals(Map.of(), connections(NetworkNamespace::tcpSockets));
        assertEquals(Map.of("node", 7L, "cart 1", 1_000L), received());
    }

    @Test
    void theListIsNewOnlyAfterAChange() {
        network(container(1, 1, "pause"), 1_000);
        node.name(uid(1), "cart", Map.of());
        received();
        List<InterfaceState> before = node.sampler.sample(SampledNode.CADVISOR, NodeModel::shownInterfaces);
        received();
        assertSame(before, node.sampler.sample(SampledNode.CADVISOR, NodeModel::shownInterfaces));
        node.name(uid(1), "renamed", Map.of());
        assertEquals(Map.of("node", 7L, "renamed 1", 1_000L), received());
        assertNotSame(before, node.sampler.sample(SampledNode.CADVISOR, NodeModel::shownInterfaces));
    }

    @Test
    void atMostOnceASecond() {
        network(container(1, 1, "pause"), 1_000);
        node.name(uid(1), "cart", Map.of());
        received();
        connections(NetworkNamespace::sentSegments);
        node.sampler.sample(SampledNode.CADVISOR, model -> model); // the interfaces are from the second before
        node.reads.clear();
        node.sampler.sample(SampledNode.CADVISOR, model -> model);
        node.sampler.sample(Extra.OF_DIAGNOSIS, model -> model);
        assertEquals(List.of(), node.reads);
    }

    @Test
    void connectionsAreReadOnceAMinute() {
        network(container(1, 1, "pause"), 1_000);
        connections(NetworkNamespace::sentSegments);
        connections(NetworkNamespace::sentSegments);
        network(101, 2_000);
        node.clock.advanceSeconds(-59);
        assertEquals(Map.of(uid(1), 1_000L), connections(NetworkNamespace::sentSegments));
        assertEquals(Map.of(uid(1), 2_000L), connections(NetworkNamespace::sentSegments));
    }

    private long scrapeSentSegments(long sent) {
        node.network(101, "snmp", "Tcp: InSegs OutSegs RetransSegs\nTcp: 1 " + sent + " 3\n");
        node.clock.advanceSeconds(15);
        return node.sampler.sample(
                Set.of(Extra.CONNECTIONS),
                model -> model.shownPods().getFirst().network().sentSegments());
    }

    private long readsInFourMinutes() {
        long first = 100L * ++rounds;
        return LongStream.range(first, first + 16)
                .filter(sent -> scrapeSentSegments(sent) == sent)
                .count();
    }

    @Test
    void scrapesReadConnectionsOnceAMinute() {
        network(container(1, 1, "pause"), 1_000);
        readsInFourMinutes();
        assertEquals(4, readsInFourMinutes());
    }

    @Test
    void malformedFilesAreCounted() {
        network(container(1, 1, "pause"), 1_000);
        node.network(101, "dev", "eth0: many\n");
        node.network(101, "netstat", "TcpExt: Listen\nTcpExt: 1\n");
        node.name(uid(1), "cart", Map.of());
        assertEquals(Map.of("node", 7L), received());
        assertEquals(Map.of(), connections(NetworkNamespace::listenDrops));
        assertEquals(Map.of("cart", 1_000L), connections(NetworkNamespace::sentSegments));
        assertEquals(
                Map.of(new Kind("net/dev", "malformed"), 1L, new Kind("net/netstat", "malformed"), 2L), node.errors());
    }
}
