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
    /** How many names are read. A runtime starts its own threads first, and the kernel lists the oldest first. */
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

    /**
     * Returns the first runtime that a process or thread is named after; null if there is none. Returns
     * {@link AdaptiveRuntime#HIDDEN} if no name is visible, and {@code ifEmpty} if the cgroup itself has no process.
     */
    public @Nullable AdaptiveRuntime find(Cgroup cgroup, @Nullable AdaptiveRuntime ifEmpty, long now) {
        boolean hasProcess = false;
        boolean isAnyNameVisible = false;
        for (KernelFile.Name idFile : List.of(PROCESSES, THREADS)) {
            readIds(cgroup, idFile, now);
            hasProcess |= ids.size() > 0 || ids.isOutsideOurNamespace();
            for (int i = 0; i < Math.min(ids.size(), MAX_SEARCHED); i++) {
                String name = readName(ids.get(i), now);
                AdaptiveRuntime runtime = AdaptiveRuntime.of(name);
                if (runtime != null) {
                    return runtime;
                }
                isAnyNameVisible |= !name.isEmpty();
            }
        }
        if (isAnyNameVisible) {
            return null;
        }
        return hasProcess ? AdaptiveRuntime.HIDDEN : ifEmpty;
    }

    /** Returns the processes that have this runtime's name. */
    public int[] processes(Cgroup cgroup, AdaptiveRuntime runtime, long now) {
        readIds(cgroup, PROCESSES, now);
        return firstIds(MAX_SEARCHED)
                .filter(id -> runtime.isProcess(readName(id, now)))
                .toArray();
    }

    /** Returns the ids of the oldest threads. */
    public int[] threads(Cgroup cgroup, long now) {
        readIds(cgroup, THREADS, now);
        return firstIds(MAX_THREADS).toArray();
    }

    /** Returns the names of the oldest threads. */
    public List<String> threadNames(Cgroup cgroup, long now) {
        readIds(cgroup, THREADS, now);
        return firstIds(MAX_SEARCHED).mapToObj(id -> readName(id, now)).toList();
    }

    private IntStream firstIds(int maxCount) {
        return IntStream.range(0, Math.min(ids.size(), maxCount)).map(ids::get);
    }

    /** Parses the first piece of a file into {@link #ids}. Reads the rest too, because its end closes the file. */
    private void readIds(Cgroup cgroup, KernelFile.Name idFile, long now) {
        ids.clear();
        KernelFile file = new KernelFile(cgroup.directory(), idFile, KernelFile.Use.IN_PIECES);
        int length;
        for (long at = 0; (length = reader.readText(file, at, now)) > 0; at += length) {
            ids.parse(reader.text(), at == 0 ? length : 0);
        }
    }

    /** Returns the name of a process or thread, or "". /proc has an unlisted directory for each thread too. */
    private String readName(int id, long now) {
        KernelDirectory directory = new KernelDirectory(procfs.resolve(Integer.toString(id)));
        int length =
                reader.readText(new KernelFile(directory, InitProcessReader.STATUS, KernelFile.Use.RARELY), 0, now);
        return ProcessStatus.parse(reader.text(), Math.max(0, length)).name();
    }
}
