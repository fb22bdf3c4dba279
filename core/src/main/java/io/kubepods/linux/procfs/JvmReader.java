package io.kubepods.linux.procfs;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.kubepods.linux.kernel.KernelDirectory;
import io.kubepods.linux.kernel.KernelFile;
import io.kubepods.linux.kernel.ValueReader;
import io.kubepods.model.runtime.JvmSigns;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the {@link JvmSigns} from /proc/PID/status, /proc/meminfo and /proc/cgroups. */
public final class JvmReader {
    /** A JVM with fewer threads may not have reserved its heap yet. */
    private static final int MIN_THREADS = 8;

    /**
     * Matches an enabled controller in /proc/cgroups, whose last column is 1. Since 6.12, Linux leaves out those that
     * were built without cgroup v1. A JVM then ignores all limits (JDK-8346874). JDK 25 has the fix, JDK-8349988, and
     * so do the latest updates of older versions.
     */
    private static final Pattern CONTROLLER = Pattern.compile("(?m)^(cpuset|cpu|cpuacct|memory)\t.*\t1$");

    private static final int CONTROLLER_COUNT = 4;

    private final ValueReader reader;
    private final Path procfs;

    public JvmReader(ValueReader reader, Path procfs) {
        this.reader = reader;
        this.procfs = procfs;
    }

    /** Returns the signs of a JVM's process; null while the JVM starts, and after it has exited. */
    public @Nullable JvmSigns read(int pid, List<String> threadNames, long now) {
        LabelledNumbers status =
                readNumbers(procfs.resolve(Integer.toString(pid)), "status", now, "VmSize: # kB", "Threads: #");
        long addressBytes = status.get(0);
        long threads = status.get(1);
        if (addressBytes < 0 || threads < MIN_THREADS) {
            return null;
        }
        return new JvmSigns(
                leastVersion(threadNames),
                addressBytes,
                threads,
                threadNames.stream().anyMatch(name -> name.startsWith("ZWorker") || name.startsWith("XWorker")),
                readNumbers(procfs, "meminfo", now, "MemTotal: # kB").get(0),
                areControllersListed(now));
    }

    /** Returns the oldest version of Java that has threads with these names. */
    private static int leastVersion(List<String> threadNames) {
        if (threadNames.contains("Monitor Deflati")) {
            return 16;
        }
        return threadNames.contains("Common-Cleaner") ? 9 : 8;
    }

    private boolean areControllersListed(long now) {
        int length = readText(procfs, "cgroups", now);
        String text = new String(reader.text(), 0, length, ISO_8859_1);
        return CONTROLLER.matcher(text).results().count() == CONTROLLER_COUNT;
    }

    private LabelledNumbers readNumbers(Path directory, String name, long now, String... patterns) {
        LabelledNumbers numbers = new LabelledNumbers(patterns);
        int length = readText(directory, name, now);
        numbers.parse(reader.text(), length);
        return numbers;
    }

    private int readText(Path directory, String name, long now) {
        KernelFile file =
                new KernelFile(new KernelDirectory(directory), new KernelFile.Name(name), KernelFile.Use.RARELY);
        return Math.max(0, reader.readText(file, 0, now));
    }
}
