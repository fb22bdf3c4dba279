package io.kubepods.measure.readers;

import java.util.Set;

/** Files that are read only for the scrapes and reports that show them. No count or history may depend on them. */
public enum Extra {
    /** The memory of the containers' processes, for the order of OOM kills. */
    PROCESSES,
    /** cpu.pressure of containers. Contention has its own reads. */
    CPU_PRESSURE,
    /** io.pressure of containers. */
    IO_PRESSURE,
    SWAP_EVENTS,
    /** memory.stat of sandboxes, for the memory that belongs to no container. */
    SANDBOX_MEMORY,
    /** All files of the root, services, slices and sandboxes; pods' peaks and swap; limits of open files. */
    OTHER_CGROUPS,
    /** io.stat of all cgroups. */
    DISKS,
    INTERFACES,
    /** The pods' TCP connections and sockets. */
    CONNECTIONS,
    /** Open files, refused threads and /dev/shm. */
    LIMITS;

    /** The extras that the node's page and the commands show. */
    public static final Set<Extra> OF_REPORTS = Set.of(PROCESSES, CPU_PRESSURE, IO_PRESSURE, SANDBOX_MEMORY);

    /** The extras that the checks of the diagnosis need. */
    public static final Set<Extra> OF_DIAGNOSIS =
            Set.of(PROCESSES, CPU_PRESSURE, IO_PRESSURE, SANDBOX_MEMORY, CONNECTIONS, LIMITS);
}
