package io.kubepods.linux.procfs;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.kernel.KernelDirectory;
import io.kubepods.linux.kernel.KernelFile;
import io.kubepods.linux.kernel.ValueReader;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds an {@link AdaptiveRuntime} among the processes and threads of a container, also behind tini or a shell. Reads only names: cmdline,
 * exe and maps may block on the process's memory or files.
 */
public final class RuntimeFinder {
    /** A runtime starts its own threads before those of the program, and the kernel lists the oldest first. */
    private static final int MAX_SEARCHED = 64;

    private static final int MAX_THREADS = 512;

    private static final KernelFile.Name PROCESSES = new KernelFile.Name("cgroup.procs");
    private static final KernelFile.Name THREADS = new KernelFile.Name("cgroup.threads");

    private final ValueReader reader;
    private final Path procfs;
    private final ProcessIds ids = new ProcessIds();

    public RuntimeFinder(ValueReader reader, Path procfs) {
        this.reader = reader;
        this.procfs = procfs;
    }

    /** Returns null if there is none, and {@code ifEmpty} if the cgroup itself has no process. */
    public @Nullable AdaptiveRuntime find(Cgroup cgroup, @Nullable AdaptiveRuntime ifEmpty, long now) {
        boolean isListed = false;
        boolean isSeen = false;
        for (KernelFile.Name list : List.of(PROCESSES, THREADS)) {
            read(cgroup, list, now);
            isListed |= ids.size() > 0 || ids.isOutsideOurNamespace();
            for (int i = 0; i < Math.min(ids.size(), MAX_SEARCHED); i++) {
                String name = name(ids.get(i), now);
                AdaptiveRuntime runtime = AdaptiveRuntime.of(name);
                if (runtime != null) {
                    return runtime;
                }
                isSeen |= !name.isEmpty();
            }
        }
        return isSeen ? null : isListed ? AdaptiveRuntime.HIDDEN : ifEmpty;
    }

    /** Returns the processes that have this runtime's name. */
    public int[] processes(Cgroup cgroup, AdaptiveRuntime runtime, long now) {
        read(cgroup, PROCESSES, now);
        return first(MAX_SEARCHED)
                .filter(id -> runtime.isProcess(name(id, now)))
                .toArray();
    }

    /** Returns the ids of the oldest threads. */
    public int[] threads(Cgroup cgroup, long now) {
        read(cgroup, THREADS, now);
        return first(MAX_THREADS).toArray();
    }

    /** Returns the names of the oldest threads. */
    public List<String> threadNames(Cgroup cgroup, long now) {
        read(cgroup, THREADS, now);
        return first(MAX_SEARCHED).mapToObj(id -> name(id, now)).toList();
    }

    private IntStream first(int most) {
        return IntStream.range(0, Math.min(ids.size(), most)).map(ids::get);
    }

    private void read(Cgroup cgroup, KernelFile.Name list, long now) {
        ids.clear();
        KernelFile file = new KernelFile(cgroup.directory(), list, KernelFile.Use.IN_PIECES);
        int length;
        for (long at = 0; (length = reader.readText(file, at, now)) > 0; at += length) { // its end closes it
            ids.parse(reader.text(), at == 0 ? length : 0);
        }
    }

    /** /proc has a directory for each thread too, although it does not list them. */
    private String name(int id, long now) {
        KernelDirectory directory = new KernelDirectory(procfs.resolve(Integer.toString(id)));
        int length =
                reader.readText(new KernelFile(directory, InitProcessReader.STATUS, KernelFile.Use.RARELY), 0, now);
        return ProcessStatus.parse(reader.text(), Math.max(0, length)).name();
    }
}
