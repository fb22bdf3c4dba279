package io.kubepods.measure.readers;

import io.kubepods.linux.procfs.InitProcess;
import io.kubepods.linux.procfs.InitProcessReader;
import io.kubepods.linux.procfs.NetworkReader;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.node.InterfaceState;
import io.kubepods.measure.node.NodeModel;
import io.kubepods.measure.node.PodState;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the network counters of the exported pods and of the node. A pod on the node's network has none, because the traffic is not its own.
 */
final class Networks {
    private final NodeModel model;
    private final InitProcessReader processes;
    private final NetworkReader reader;
    private List<PodState> listedPods = List.of();

    Networks(NodeModel model, InitProcessReader processes, NetworkReader reader) {
        this.model = model;
        this.processes = processes;
        this.reader = reader;
    }

    /** Reads all interfaces. The model gets a new list whenever there is another interface, pod or name. */
    @SuppressWarnings("ReferenceEquality") // the model replaces the list when it changes
    void readInterfaces(long now) {
        reader.findNode(isNodeVisible());
        boolean hasChanged = reader.readNodesInterfaces(now);
        List<PodState> pods = model.shownPods();
        for (int i = 0; i < pods.size(); i++) {
            PodState pod = pods.get(i);
            hasChanged |= reader.readInterfaces(pod.network(), networkProcess(pod, now), now);
        }
        if (hasChanged || pods != listedPods) {
            listedPods = pods;
            model.setInterfaces(listInterfaces(pods));
        }
    }

    /** Reads the counters of TCP connections and sockets of all pods. */
    void readConnections(long now) {
        reader.findNode(isNodeVisible());
        List<PodState> pods = model.shownPods();
        for (int i = 0; i < pods.size(); i++) {
            PodState pod = pods.get(i);
            reader.readConnections(pod.network(), networkProcess(pod, now), now);
        }
    }

    List<String> readListeners(PodState pod, long now) {
        return reader.readListeners(networkProcess(pod, now), now);
    }

    /** Returns a process through which the pod's network can be read; null if no process is visible. */
    private @Nullable InitProcess networkProcess(PodState pod, long now) {
        InitProcess first = pod.networkProcess();
        if (first == null || first.command().equals("pause")) {
            return first;
        }
        ContainerState sandbox = pod.sandbox();
        boolean isOfSandbox = sandbox != null && sandbox.init() == first;
        return reader.member(pod.network(), first, isOfSandbox, () -> findConnected(pod, isOfSandbox, now), now);
    }

    /** Returns a process with a pod's network, either of the sandbox or of a named container; or null. */
    private @Nullable InitProcess findConnected(PodState pod, boolean onlyInSandbox, long now) {
        for (ContainerState container : pod.containers()) {
            if (onlyInSandbox ? container == pod.sandbox() : container.isNamed()) {
                InitProcess found =
                        processes.findAny(container.processes(), each -> reader.isConnected(each, now), now);
                if (found != null) {
                    return found;
                }
            }
        }
        return null;
    }

    /** Returns false if the agent has its own pid namespace. It then sees only its own pod, which has process 1. */
    private boolean isNodeVisible() {
        List<ContainerState> containers = model.containers();
        for (int i = 0; i < containers.size(); i++) {
            InitProcess init = containers.get(i).init();
            if (init != null && init.pid() == 1) {
                return false;
            }
        }
        return !processes.areHidden();
    }

    private List<InterfaceState> listInterfaces(List<PodState> pods) {
        List<InterfaceState> all = new ArrayList<>();
        reader.nodesInterfaces().forEach(each -> all.add(new InterfaceState(null, null, each)));
        for (PodState pod : pods) {
            if (pod.fromApi() != null) {
                pod.network().interfaces().forEach(each -> all.add(new InterfaceState(pod, pod.sandbox(), each)));
            }
        }
        return List.copyOf(all);
    }
}
