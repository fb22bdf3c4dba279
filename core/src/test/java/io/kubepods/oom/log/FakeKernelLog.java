package io.kubepods.oom.log;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.linux.kernel.Errno;
import io.kubepods.linux.kernel.ErrorCounts;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A kernel log as text, and the kills that the reader finds in it. */
final class FakeKernelLog {
    private static final String ID = "1".repeat(64);
    static final String POD = "/kubepods.slice/kubepods-burstable.slice/"
            + "kubepods-burstable-pod0a1b2c3d_4e5f_6071_8293_a4b5c6d7e8f9.slice";
    static final String CONTAINER = POD + "/cri-containerd-" + ID + ".scope";

    private final List<OomKill> kills = new ArrayList<>();
    private final KmsgRecord record = new KmsgRecord();
    private final OomLogReader reader;
    private long sequence = 100;
    private long timestampUsec = 5_000_000;

    FakeKernelLog() {
        this(OomLogReader.FROM_THE_BEGINNING);
    }

    FakeKernelLog(long after) {
        reader = reader(after, kills::add);
    }

    /** A reader of records that are passed to it one by one. */
    static OomLogReader reader(long after, Consumer<OomKill> kills) {
        return new OomLogReader(
                _ -> -Errno.EAGAIN, after, kills, new ErrorCounts("read_errors"), new ErrorCounts("malformed"));
    }

    /** Returns the kills in complete records. */
    static List<OomKill> killsOf(List<String> records) {
        FakeKernelLog kernel = new FakeKernelLog();
        records.forEach(kernel::record);
        return kernel.kills();
    }

    /** Returns the kills in texts, which become consecutive records at intervals of a millisecond. */
    static List<OomKill> killsIn(String... texts) {
        return new FakeKernelLog().prints(texts).kills();
    }

    static List<String> capture(String name) {
        try (InputStream text = FakeKernelLog.class.getResourceAsStream("/kmsg/" + name + ".records")) {
            assertTrue(text != null, name);
            return text == null
                    ? List.of()
                    : new String(text.readAllBytes(), ISO_8859_1).lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    FakeKernelLog prints(String... texts) {
        for (String text : texts) {
            line("3", "-", text);
        }
        return this;
    }

    /** Adds a fragment of the last line. */
    FakeKernelLog printsFragment(String text) {
        return line("4", "c", text);
    }

    FakeKernelLog line(String priority, String flags, String text) {
        timestampUsec += 1_000;
        return record(priority + "," + sequence++ + "," + timestampUsec + "," + flags + ";" + text);
    }

    FakeKernelLog record(String text) {
        byte[] bytes = (text + "\n").getBytes(ISO_8859_1);
        assertTrue(record.parse(bytes, bytes.length), text);
        reader.accept(record);
        return this;
    }

    FakeKernelLog loses(int records) {
        sequence += records;
        return this;
    }

    FakeKernelLog waits(long usec) {
        timestampUsec += usec;
        return this;
    }

    FakeKernelLog idle() {
        reader.passOn();
        return this;
    }

    OomLogReader reader() {
        return reader;
    }

    /** Returns all kills, including the one that is held. */
    List<OomKill> kills() {
        reader.passOn();
        return kills;
    }

    List<OomKill> passedOn() {
        return kills;
    }

    static String invoked(String command) {
        return command + " invoked oom-killer: gfp_mask=0xcc0(GFP_KERNEL), order=0, oom_score_adj=0";
    }

    static String summary(String oomMemcg, String taskMemcg, String command, int pid) {
        return "oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),cpuset=cri-containerd-" + ID
                + ".scope,mems_allowed=0,oom_memcg=" + oomMemcg + ",task_memcg=" + taskMemcg + ",task=" + command
                + ",pid="
                + pid + ",uid=0";
    }

    static String killed(int pid, String command) {
        return "Memory cgroup out of memory: Killed process " + pid + " (" + command
                + ") total-vm:33860kB, anon-rss:32384kB, file-rss:1kB, shmem-rss:384kB, UID:7 pgtables:104kB"
                + " oom_score_adj:-997";
    }

    static String group(String path) {
        return "Tasks in " + path + " are going to be killed due to memory.oom.group set";
    }
}
