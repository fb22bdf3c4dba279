package io.kubepods.diagnosis.readers;

import io.kubepods.linux.kernel.Errno;
import io.kubepods.linux.kernel.KernelDirectory;
import io.kubepods.linux.kernel.KernelFile;
import io.kubepods.linux.kernel.PosixFiles;
import io.kubepods.linux.kernel.ValueReader;
import io.kubepods.linux.procfs.ExecLock;
import io.kubepods.measure.limits.SharedMemory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the size of a process's /dev/shm in /proc/PID/mountinfo, which everyone may read, and asks how much of it is used.
 *
 * <pre>
 * 731 722 0:61 / /dev/shm rw,nosuid,nodev,noexec,relatime - tmpfs shm rw,size=65536k,inode64
 * </pre>
 */
final class SharedMemoryReader {
    private static final KernelFile.Name MOUNTINFO = new KernelFile.Name("mountinfo");
    private static final int MAX_TEXT_BYTES = 256 << 10;
    /** Matches a mount at /dev/shm. Groups: 1 major, 2 minor, 3 type of file system, 4 source, 5 options. */
    private static final Pattern MOUNT = Pattern.compile(
            "^\\d+ \\d+ (\\d{1,9}):(\\d{1,9}) \\S+ /dev/shm .* - (\\S+) (\\S+) (\\S+)$",
            Pattern.MULTILINE | Pattern.UNIX_LINES);

    private static final Pattern SIZE = Pattern.compile("\\bsize=([1-9]\\d{0,14})k");

    private final PosixFiles posix;
    private final ValueReader reader;
    private final Path procfs;

    SharedMemoryReader(PosixFiles posix, ValueReader reader, Path procfs) {
        this.posix = posix;
        this.reader = reader;
        this.procfs = procfs;
    }

    /** Returns the size and use of /dev/shm; null unless it is a tmpfs of which the pod's shmem could fill 85 %. */
    @Nullable
    SharedMemory read(int pid, long podShmem, long now) {
        KernelDirectory process = new KernelDirectory(procfs.resolve(Integer.toString(pid)));
        // The last mount hides the earlier ones.
        var mount = MOUNT.matcher(mounts(process, now))
                .results()
                .reduce((_, later) -> later)
                .orElse(null);
        if (mount == null || !mount.group(3).equals("tmpfs")) {
            return null;
        }
        Matcher option = SIZE.matcher(mount.group(5));
        long sizeBytes = option.find() ? 1_024 * Long.parseLong(option.group(1)) : Long.MAX_VALUE;
        if (podShmem < 0.85 * sizeBytes) {
            return null;
        }
        long usedBytes = new ExecLock(process, pid).mayBeHeld(reader, now)
                ? -Errno.EAGAIN
                : reader.files()
                        .tmpfsUsage(
                                process.passing("root"),
                                "dev/shm",
                                Integer.parseInt(mount.group(1)),
                                Integer.parseInt(mount.group(2)));
        // The runtimes call their own mount "shm".
        return new SharedMemory(
                sizeBytes,
                usedBytes < 0 ? null : usedBytes,
                podShmem,
                !mount.group(4).equals("shm"));
    }

    private CharSequence mounts(KernelDirectory process, long now) {
        KernelFile file = new KernelFile(process, MOUNTINFO, KernelFile.Use.IN_PIECES);
        StringBuilder text = new StringBuilder();
        int length;
        while (text.length() < MAX_TEXT_BYTES && (length = reader.readText(file, text.length(), now)) > 0) {
            text.append(new String(reader.text(), 0, length, StandardCharsets.ISO_8859_1));
        }
        posix.close(file);
        return text;
    }
}
