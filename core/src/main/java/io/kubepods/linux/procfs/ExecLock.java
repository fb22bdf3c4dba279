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
    private final KernelFile file;
    private final int id;
    private final LabelledNumbers status = new LabelledNumbers("Tgid: #", "VmExe: # kB");

    /** Only the main thread can hold the lock, because execve first ends the others. */
    private boolean mayBeMainThread = true;

    /** @param id of the process or thread that the directory describes */
    public ExecLock(KernelDirectory directory, int id) {
        this.id = id;
        file = new KernelFile(directory, InitProcessReader.STATUS, KernelFile.Use.RARELY);
    }

    public boolean mayBeHeld(ValueReader reader, long now) {
        if (!mayBeMainThread) {
            return false;
        }
        int length = reader.readText(file, 0, now);
        status.parse(reader.text(), Math.max(0, length));
        mayBeMainThread = status.get(0) < 0 || status.get(0) == id;
        return status.get(1) == 0; // it has its new address space, but no program in it yet
    }
}
