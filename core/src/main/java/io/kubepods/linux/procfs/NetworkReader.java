package io.kubepods.linux.procfs;

import io.kubepods.linux.kernel.Errno;
import io.kubepods.linux.kernel.KernelDirectory;
import io.kubepods.linux.kernel.KernelFile;
import io.kubepods.linux.kernel.KernelFile.Use;
import io.kubepods.linux.kernel.PosixFiles;
import io.kubepods.linux.kernel.Recheck;
import io.kubepods.linux.kernel.ValueReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the files in /proc/PID/net, which describe the network namespace of the process. Every user may read them.
 *
 * <p>The kernel creates these files anew for each namespace (proc_net_ns_init in fs/proc/proc_net.c), so the inode of one of them identifies
 * the namespace. The link /proc/PID/ns/net does that too, but reading it takes CAP_SYS_PTRACE.
 *
 * <p>No file stays open, because that would keep the network namespace of a deleted pod, with its interfaces.
 */
public final class NetworkReader {
    /** The most interfaces that are kept for the node. Many network plugins create one for each pod. */
    private static final int MAX_NODE_INTERFACES = 4_096;

    private final PosixFiles posix;
    private final ValueReader reader;
    private final KernelDirectory processOne;
    private final KernelFile dev;
    private final KernelFile snmp;
    private final KernelFile netstat;
    private final KernelFile sockstat;
    private final KernelFile sockstat6;
    private final NetDev node = new NetDev(MAX_NODE_INTERFACES);

    /** The inode of the node's own net/dev; negative if it is unknown. */
    private long nodeNetDevInode = -Errno.ENOENT;

    private boolean hasIpv6;

    public NetworkReader(PosixFiles posix, ValueReader reader, Path procfs) {
        this.posix = posix;
        this.reader = reader;
        processOne = new KernelDirectory(procfs.resolve("1"));
        dev = new KernelFile(processOne, new KernelFile.Name("net/dev"), Use.IN_PIECES);
        snmp = file("net/snmp");
        netstat = file("net/netstat");
        sockstat = file("net/sockstat");
        sockstat6 = file("net/sockstat6");
    }

    private KernelFile file(String name) {
        return new KernelFile(processOne, new KernelFile.Name(name), Use.RARELY);
    }

    /**
     * Finds the node's own network namespace. Call before the pods are read.
     *
     * @param isVisible false if process 1 is not the node's, because this agent has its own pid namespace
     */
    public void findNode(boolean isVisible) {
        nodeNetDevInode = isVisible ? posix.inode(dev.in(processOne)) : -Errno.ENOENT;
        hasIpv6 = posix.inode(sockstat6.in(processOne)) != -Errno.ENOENT;
    }

    /** Reads the node's own interfaces. Returns true if {@link #nodesInterfaces} is a new list. */
    public boolean readNodesInterfaces(long now) {
        return readInterfaces(node, nodeNetDevInode > 0 ? processOne : null, now);
    }

    public List<NetDev.Interface> nodesInterfaces() {
        return node.interfaces();
    }

    /**
     * Reads the interfaces of a pod.
     *
     * @param process one of the pod's, or null. If it uses the node's network, the pod has no interfaces of its own
     * @return true if {@link NetworkNamespace#interfaces} is a new list
     */
    public boolean readInterfaces(NetworkNamespace pod, @Nullable InitProcess process, long now) {
        KernelDirectory directory = process != null && hasOwnNetwork(process, now) ? process.directory : null;
        return readInterfaces(pod.devices, directory, now);
    }

    /** Reads net/dev of a process; null gives no interfaces. Returns true if the list of interfaces is new. */
    private boolean readInterfaces(NetDev devices, @Nullable KernelDirectory process, long now) {
        devices.begin();
        if (process == null) {
            return devices.end();
        }
        KernelFile file = dev.in(process);
        int length = 0;
        try {
            long offset = 0;
            while (offset < devices.maxBytes() && (length = reader.readText(file, offset, now)) > 0) {
                if (!devices.parse(reader.text(), length)) {
                    reader.countMalformed(file, now);
                }
                offset += length;
            }
        } finally {
            posix.close(file);
        }
        if (length < 0) {
            devices.begin(); // discards the incomplete list
        }
        return devices.end();
    }

    /**
     * Reads the counters of a pod's connections and sockets, at most about once a minute. Clears them if the process is
     * null or has no network of its own.
     */
    public void readConnections(NetworkNamespace pod, @Nullable InitProcess process, long now) {
        if (process != null && pod.areConnectionsKnown(process, now)) {
            return;
        }
        if (process == null || !hasOwnNetwork(process, now)) {
            pod.clearConnections();
            return;
        }
        boolean isComplete = readCounters(snmp, process, pod.tcp, now);
        isComplete &= readCounters(netstat, process, pod.listening, now);
        isComplete &= readCounters(sockstat, process, pod.sockets, now);
        if (hasIpv6) {
            isComplete &= readCounters(sockstat6, process, pod.sockets6, now);
        } else {
            pod.sockets6.fill(0);
        }
        if (isComplete) {
            pod.connectionsWereRead(process, now);
        }
    }

    /**
     * Returns the TCP addresses on which a pod listens; none if they are not all known. Use it rarely, because the
     * kernel walks the connections of the whole node for it.
     */
    public List<String> readListeners(@Nullable InitProcess process, long now) {
        if (process == null || !hasOwnNetwork(process, now)) {
            return List.of();
        }
        Set<String> all = new TreeSet<>();
        for (String name : hasIpv6 ? List.of("net/tcp", "net/tcp6") : List.of("net/tcp")) {
            int length = reader.readText(file(name).in(process.directory), 0, now);
            List<String> found = TcpListeners.parse(reader.text(), Math.max(0, length));
            if (length < 0 || found.size() > TcpListeners.MOST) {
                return List.of();
            }
            all.addAll(found);
        }
        return List.copyOf(all);
    }

    /**
     * Returns a process in the pod's network: usually the first one, which is also the fallback. The first process
     * may be in an empty network of its own, as gVisor's gofer is. The result is cached for up to five minutes.
     *
     * @param mayBeOutside true if the first process may use the node's network although the pod does not, as Kata's shim does
     * @param others searches the pod's other processes
     */
    public InitProcess member(
            NetworkNamespace pod,
            InitProcess first,
            boolean mayBeOutside,
            Supplier<@Nullable InitProcess> others,
            long now) {
        InitProcess member = pod.member;
        boolean isSearchDue = pod.search.isDue(Recheck.FIVE_MINUTES, now) || pod.foundFor != first;
        if (isSearchDue || member == null || (member != first && member.isReplaced(posix))) {
            boolean isFirstInNetwork = hasOwnNetwork(first, now) ? isConnected(first, now) : !mayBeOutside;
            member = isFirstInNetwork ? first : others.get();
            pod.member = member;
            pod.foundFor = first;
        }
        return member == null ? first : member;
    }

    /**
     * Returns true if the process has a pod's network: one with eth0, or with an interface that has had packets. An
     * empty network has interfaces too, because tunnel drivers add tunl0 and others to each namespace.
     */
    public boolean isConnected(InitProcess process, long now) {
        NetworkNamespace probe = new NetworkNamespace();
        readInterfaces(probe, process, now);
        return probe.interfaces().stream()
                .anyMatch(each -> each.name().equals("eth0")
                        || each.get(NetDev.Counter.RECEIVED_PACKETS) + each.get(NetDev.Counter.SENT_PACKETS) > 0);
    }

    /** Reads one file of a process. Returns false if it cannot be read, so that the next scrape tries again. */
    private boolean readCounters(KernelFile file, InitProcess process, ValueReader.Values counters, long now) {
        return reader.read(file.in(process.directory), counters, now) >= 0;
    }

    /** Returns true if the process is known to exist, and to use another network namespace than the node. */
    private boolean hasOwnNetwork(InitProcess process, long now) {
        if (nodeNetDevInode < 0 || process.isReplaced(posix)) {
            return false;
        }
        long inode = posix.inode(dev.in(process.directory));
        reader.countUnlessGone(dev, inode, now);
        return inode > 0 && inode != nodeNetDevInode;
    }
}
