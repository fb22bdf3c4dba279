package io.kubepods.linux.kernel;

import com.sun.jna.Native;
import com.sun.jna.Pointer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Reads /dev/kmsg (Documentation/ABI/testing/dev-kmsg), beginning with the oldest record that the kernel still has. Other readers are not
 * affected. Each read returns one record. Tests use a regular file or a FIFO instead. There, a read may return several records, which this
 * class separates.
 *
 * <pre>
 * 6,392,4393760,-;oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),…
 * 4,393,4393801,-;usb 1-1: reset
 *  SUBSYSTEM=usb
 * </pre>
 *
 * <p>Not thread-safe. Used by the thread that holds the sampler's lock.
 */
public final class KernelLogDevice implements KernelLog {
    private static final int CLOSED = KernelDirectory.CLOSED;
    private static final int BUFFER = 2 * LONGEST_RECORD;

    private static final int TYPE = 0xf000;
    private static final int CHARACTER_DEVICE = 0x2000;
    /** {@code makedev(1, 11)}: memory devices, the eleventh. */
    private static final long KMSG = 0x10b;

    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER);
    private final long address = Pointer.nativeValue(Native.getDirectBufferPointer(buffer));
    private final byte[] bytes = new byte[BUFFER];
    private final Path path;
    private int from;
    private int to;
    private int descriptor = CLOSED;

    public KernelLogDevice(Path path) {
        this.path = path;
    }

    /**
     * Checks that {@code path} is the kernel log. In a container it may be something else: kind links /dev/kmsg to /dev/console if it is
     * missing.
     *
     * @return a message if it is not; empty if it is
     */
    public static Optional<String> problem(Path path) {
        try {
            Map<String, Object> attributes = Files.readAttributes(path, "unix:mode,rdev");
            boolean isDevice = attributes.get("mode") instanceof Integer mode && (mode & TYPE) == CHARACTER_DEVICE;
            boolean isKmsg = isDevice && attributes.get("rdev") instanceof Long device && device == KMSG;
            return isKmsg
                    ? Optional.empty()
                    : Optional.of(path + " is not the kernel log (character device 1:11), so it is ignored.");
        } catch (NoSuchFileException _) {
            return Optional.of(reason(path, Errno.ENOENT));
        } catch (IOException | UnsupportedOperationException e) {
            return Optional.of(path + " cannot be accessed (" + e + ").");
        }
    }

    /** Explains why {@link #open} failed, and what to do. */
    public static String reason(Path path, int errno) {
        String why = switch (errno) {
            case Errno.ENOENT -> ". A container has it only if it is privileged or mounts it.";
            case Errno.EPERM ->
                ". A container must be privileged to open it. If kernel.dmesg_restrict is set, CAP_SYSLOG is needed.";
            case Errno.EACCES -> ". The file's mode or a security module does not allow this user to read it.";
            default -> ".";
        };
        return path + " cannot be opened (" + Errno.name(errno) + ")" + why;
    }

    /**
     * Opens the log at the oldest record. Closes it first if it is open.
     *
     * @return 0, or the negative errno
     */
    public int open() {
        close();
        int result = PosixFiles.openAt(Libc.AT_FDCWD, (path + "\0").getBytes(StandardCharsets.UTF_8));
        descriptor = result < 0 ? CLOSED : result;
        return Math.min(0, result);
    }

    public boolean isOpen() {
        return descriptor != CLOSED;
    }

    public void close() {
        if (descriptor != CLOSED) {
            Libc.close(descriptor);
            descriptor = CLOSED;
        }
        from = 0;
        to = 0;
    }

    @Override
    public int next(byte[] into) {
        int end = endOfRecord();
        if (end == to && mayGoOn()) {
            int length = read();
            if (length < 0) {
                return length;
            }
            end = endOfRecord();
        }
        int length = end - from;
        if (length == 0) {
            return -Errno.EAGAIN; // the end of a regular file, or no writer of a FIFO
        }
        int record = from;
        from = end;
        if (length > into.length) {
            return -Errno.EINVAL;
        }
        System.arraycopy(bytes, record, into, 0, length);
        return length;
    }

    /** The end of the record: after the first newline that is not followed by a {@code  KEY=VALUE} line, which begins with a blank. */
    private int endOfRecord() {
        for (int at = from; at < to; at++) {
            if (bytes[at] == '\n' && (at + 1 == to || bytes[at + 1] != ' ')) {
                return at + 1;
            }
        }
        return to;
    }

    /** True if the buffer is empty or ends with an incomplete line. The device never returns incomplete records. */
    private boolean mayGoOn() {
        return from == to || (to == BUFFER && from > 0 && bytes[to - 1] != '\n');
    }

    /** Moves the remaining bytes to the front of the buffer and reads more. */
    private int read() {
        to -= from;
        System.arraycopy(bytes, from, bytes, 0, to);
        from = 0;
        long length;
        do {
            length = Libc.read(descriptor, address, BUFFER - to);
        } while (length < 0 && Native.getLastError() == Errno.EINTR);
        if (length < 0) {
            return -Native.getLastError();
        }
        buffer.get(0, bytes, to, (int) length);
        to += (int) length;
        return (int) length;
    }
}
