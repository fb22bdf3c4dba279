package io.kubepods.linux.procfs;

import io.kubepods.linux.kernel.KernelDirectory;
import io.kubepods.linux.kernel.KernelFile;
import io.kubepods.linux.kernel.ValueReader;

/**
 * Tells from /proc/PID/status whether a process is inside execve. It then holds exec_update_lock, which blocks readers of its files stat, io
 * and wchan, and of links such as root. On Linux 6.12.100 it closes files under that lock, so a dead FUSE volume blocks them forever
 * (begin_new_exec of fs/exec.c; fixed in 6.12.122).
 *
 * <p>A process can enter execve just after this check. So use those files only for a few processes, and only if no other file has the value.
 */
public final class ExecLock {
    private static final int PROCESS_ID = 0;
    private static final int PROGRAM_BYTES = 1;

    private final KernelFile file;
    private final int id;
    private final LabelledNumbers status = new LabelledNumbers("Tgid: #", "VmExe: # kB");

    /** Only the main thread can hold the lock, because execve first terminates the other threads. */
    private boolean mayBeMainThread = true;

    /** Takes the /proc directory of a process or thread, and its id. */
    public ExecLock(KernelDirectory directory, int id) {
        this.id = id;
        file = new KernelFile(directory, InitProcessReader.STATUS, KernelFile.Use.RARELY);
    }

    /** Returns true if the process seems to be inside execve, so that reading those files could block. */
    public boolean mayBeHeld(ValueReader reader, long now) {
        if (!mayBeMainThread) {
            return false;
        }
        int length = reader.readText(file, 0, now);
        status.parse(reader.text(), Math.max(0, length));
        mayBeMainThread = status.get(PROCESS_ID) < 0 || status.get(PROCESS_ID) == id;
        return status.get(PROGRAM_BYTES) == 0; // the new address space exists, but has no program yet
    }
}
