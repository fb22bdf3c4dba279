package io.kubepods.oom.log;

import static io.kubepods.oom.log.FakeKernelLog.group;
import static io.kubepods.oom.log.FakeKernelLog.invoked;
import static io.kubepods.oom.log.FakeKernelLog.killed;
import static io.kubepods.oom.log.FakeKernelLog.killsIn;
import static io.kubepods.oom.log.FakeKernelLog.summary;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.kubepods.oom.log.OomKill.Scope;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which lines belong to the same report. The first record has the number 100. */
class OomLogParsingTest {
    private static final String SUMMARY = summary("/a", "/a/c", "java", 7);

    /** Formats pid, role, report, the limit's cgroup and the process's cgroup. */
    private static List<String> format(List<OomKill> kills) {
        return kills.stream()
                .map(kill -> kill.pid() + " " + kill.role() + " " + kill.report() + " " + kill.oomMemcg() + " "
                        + kill.taskMemcg())
                .toList();
    }

    private static List<String> format(String... texts) {
        return format(killsIn(texts));
    }

    /** The kernel prints it as an int. */
    @Test
    void summaryOfAUserAbove2To31() {
        assertEquals(SummaryLine.parse(SUMMARY), SummaryLine.parse(SUMMARY.replace("uid=0", "uid=-2")));
    }

    @Test
    void oneReportIsOneIncident() {
        assertEquals(
                List.of("7 VICTIM 100 /a /a/c"),
                format(invoked("java"), "Call Trace:", summary("/a", "/a/c", "java", 7), "noise", killed(7, "java")));
    }

    @Test
    void killWithoutASuppressedReport() {
        assertEquals(
                List.of("7 VICTIM 100 /a /a/c", "8 VICTIM 103 null null", "9 VICTIM 104 null null"),
                format(
                        invoked("java"),
                        summary("/a", "/a/c", "java", 7),
                        killed(7, "java"),
                        killed(8, "java"),
                        killed(9, "java")));
    }

    @Test
    void ignoresTheSummaryOfAnotherProcess() {
        assertEquals(
                List.of("8 VICTIM 102 null null"),
                format(invoked("java"), summary("/a", "/a/c", "java", 7), killed(8, "java"), "noise"));
        assertEquals(
                List.of("7 VICTIM 101 null null"),
                format(summary("/a", "/a/c", "java", 7), "Out of memory: Killed process 7 (java) total-vm:1kB"),
                "nor one with another scope");
    }

    @Test
    void usesASummaryOnce() {
        assertEquals(
                List.of("7 VICTIM 100 /a /a/c", "7 VICTIM 102 null null"),
                format(summary("/a", "/a/c", "java", 7), killed(7, "java"), killed(7, "java")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"java invoked oom-killer: gfp_mask=0xd0", "Out of memory and no killable processes..."})
    void theNextReportDropsASummary(String next) {
        List<OomKill> kills = killsIn(summary("/x", "/x", "java", 7), next, killed(7, "java"));
        assertEquals(1, kills.size());
        assertNull(kills.getFirst().oomMemcg());
    }

    @Test
    void secondSummaryStartsAnotherReport() {
        assertEquals(
                List.of("8 VICTIM 101 /b /b/c"),
                format(summary("/a", "/a/c", "java", 7), summary("/b", "/b/c", "java", 8), killed(8, "java")));
    }

    @Test
    void ignoresAnOldSummary() {
        FakeKernelLog kernel = new FakeKernelLog().prints(SUMMARY);
        for (int i = 0; i < 10_000; i++) {
            kernel.prints("noise");
        }
        assertNull(kernel.prints(killed(7, "java")).kills().getFirst().taskMemcg());
    }

    @Test
    void groupKill() {
        assertEquals(
                List.of("7 VICTIM 100 /a /a/c", "8 MEMBER 100 /a /a", "7 AGAIN 100 /a /a", "9 MEMBER 100 /a /a"),
                format(
                        summary("/a", "/a/c", "java", 7),
                        killed(7, "java"),
                        "oom_reaper: reaped process 7 (java), now anon-rss:0kB, file-rss:0kB, shmem-rss:0kB",
                        group("/a"),
                        killed(8, "sh"),
                        "Memory cgroup out of memory: OOM victim 6 (x) is already exiting. Skip killing the task",
                        killed(7, "java"),
                        killed(9, "sh")));
    }

    /** With more than ten OOMs in five seconds, the kernel prints only the kills and the groups. */
    @Test
    void consecutiveGroupKillsWithoutReports() {
        assertEquals(
                List.of(
                        "7 VICTIM 100 null /a",
                        "8 MEMBER 100 null /a",
                        "7 AGAIN 100 null /a",
                        "17 VICTIM 104 null /b",
                        "18 MEMBER 104 null /b",
                        "17 AGAIN 104 null /b",
                        "27 VICTIM 108 null /a",
                        "27 AGAIN 108 null /a"),
                format(
                        killed(7, "x"),
                        group("/a"),
                        killed(8, "y"),
                        killed(7, "x"),
                        killed(17, "x"),
                        group("/b"),
                        killed(18, "y"),
                        killed(17, "x"),
                        killed(27, "x"),
                        group("/a"),
                        killed(27, "x")));
    }

    @Test
    void groupEndsWithTheNextReportAPauseOrAnotherScope() {
        List<String> alone = List.of("7 VICTIM 100 null /a", "9 VICTIM 102 null null");
        assertEquals(
                alone,
                format(new FakeKernelLog()
                        .prints(killed(7, "x"), group("/a"))
                        .waits(600_000)
                        .prints(killed(9, "y"))
                        .kills()));
        assertEquals(alone, format(killed(7, "x"), group("/a"), killed(9, "y").replace("Memory cgroup out", "Out")));
        assertEquals(alone, format(killed(7, "x"), group("/a"), invoked("y"), killed(9, "y")));
        assertEquals(
                List.of("7 VICTIM 100 null /a", "9 VICTIM 102 /b /b"),
                format(killed(7, "x"), group("/a"), summary("/b", "/b", "y", 9), killed(9, "y")));
        assertEquals(
                List.of("7 VICTIM 100 null /a", "9 VICTIM 112 null null"),
                format(new FakeKernelLog()
                        .prints(killed(7, "x"), group("/a"))
                        .loses(10)
                        .prints(killed(9, "y"))
                        .kills()));
    }

    @Test
    void groupKillWithoutTheVictimsLine() {
        List<OomKill> kills = killsIn(group("/a"), killed(8, "y"), killed(9, "y"));
        assertEquals(List.of("8 MEMBER 100 null /a", "9 MEMBER 100 null /a"), format(kills));
        assertEquals(Scope.CGROUP, kills.getFirst().scope());
    }

    @Test
    void groupKillWhoseVictimExited() {
        assertEquals(
                List.of("8 MEMBER 100 /a /a"),
                format(
                        summary("/a", "/a/c", "x", 7),
                        "Memory cgroup out of memory: OOM victim 7 (x) is already exiting. Skip killing the task",
                        group("/a"),
                        killed(8, "y")));
    }

    @Test
    void holdsAKillUntilTheNextLine() {
        FakeKernelLog kernel = new FakeKernelLog().prints(killed(7, "x"), "noise", "noise");
        assertEquals(List.of(), kernel.passedOn());
        assertEquals(99, kernel.reader().position());
        kernel.idle();
        assertEquals(List.of("7 VICTIM 100 null null"), format(kernel.passedOn()));
        assertEquals(102, kernel.reader().position());
        kernel.prints(group("/a"), killed(8, "y"), killed(7, "x"));
        assertEquals(
                List.of("7 VICTIM 100 null null", "8 MEMBER 100 null /a", "7 AGAIN 100 null /a"),
                format(kernel.kills()));
        assertEquals(105, kernel.reader().position());
    }

    @Test
    void summaryInFragments() {
        FakeKernelLog kernel = new FakeKernelLog()
                .prints("oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null)", "eth0: link is up")
                .printsFragment(",cpuset=c,mems_allowed=0,2-3")
                .prints("eth0: link is down")
                .line("12", "-", "user text")
                .printsFragment(",oom_memcg=/a")
                .printsFragment(",task_memcg=/a/c,task=x,pid=7,uid=0")
                .printsFragment(" fragment of another line")
                .prints(killed(7, "x"));
        assertEquals(List.of("7 VICTIM 100 /a /a/c"), format(kernel.kills()));
    }

    @Test
    void groupInFragments() {
        FakeKernelLog kernel = new FakeKernelLog()
                .prints(killed(7, "x"), "Tasks in /a", "noise")
                .printsFragment(" are going to be killed due to memory.oom.group set")
                .prints(killed(8, "x"));
        assertEquals(List.of("7 VICTIM 100 null /a", "8 MEMBER 100 null /a"), format(kernel.kills()));
    }

    @Test
    void ignoresAnIncompleteLine() {
        String begin = "oom-kill:constraint=CONSTRAINT_MEMCG,cpuset=c,oom_memcg=/a,task_memcg=/a";
        assertNull(killsIn(begin, killed(7, "x")).getFirst().taskMemcg());
        assertNull(new FakeKernelLog()
                .prints(begin)
                .printsFragment("x".repeat(5_000))
                .printsFragment(",task=x,pid=7,uid=0")
                .prints(killed(7, "x"))
                .kills()
                .getFirst()
                .taskMemcg());
        FakeKernelLog late = new FakeKernelLog().prints(begin);
        for (int i = 0; i < 200; i++) {
            late.prints("noise");
        }
        assertNull(late.printsFragment(",task=x,pid=7,uid=0")
                .prints(killed(7, "x"))
                .kills()
                .getFirst()
                .taskMemcg());
        assertNull(new FakeKernelLog()
                .prints(begin)
                .loses(1)
                .printsFragment(",task=x,pid=7,uid=0")
                .prints(killed(7, "x"))
                .kills()
                .getFirst()
                .taskMemcg());
    }

    /** A cgroup's name may be any text without a slash, and a fragment may start with it. */
    @Test
    void fragmentIsNeverAKill() {
        assertEquals(
                List.of(),
                new FakeKernelLog()
                        .prints("oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),cpuset=")
                        .printsFragment(killed(1, "init"))
                        .printsFragment(invoked("x"))
                        .kills());
    }

    @Test
    void countsLostRecordsBySequenceNumber() {
        FakeKernelLog kernel = new FakeKernelLog();
        assertEquals(OomLogReader.FROM_THE_BEGINNING, kernel.reader().position());
        kernel.prints("x")
                .loses(3)
                .prints("y")
                .loses(1)
                .line("12", "-", "user text")
                .prints("z");
        assertEquals(4, kernel.reader().lost());
        kernel.record("6,100,1,-;x");
        assertEquals(4, kernel.reader().lost(), "reopened");
        assertEquals(107, kernel.reader().position());
    }

    @Test
    void doesNotCombineAReportAcrossLostRecords() {
        assertEquals(
                List.of("7 VICTIM 102 null null"),
                format(new FakeKernelLog()
                        .prints(summary("/a", "/a/c", "x", 7))
                        .loses(1)
                        .prints(killed(7, "x"))
                        .kills()));
        assertEquals(
                List.of("7 VICTIM 100 /a /a/c", "8 VICTIM 103 null null"),
                format(new FakeKernelLog()
                        .prints(summary("/a", "/a/c", "x", 7), killed(7, "x"))
                        .loses(1)
                        .prints(killed(8, "x"))
                        .kills()));
    }

    @Test
    void doesNotRepeatKillsAfterReopening() {
        FakeKernelLog kernel = new FakeKernelLog().prints(killed(7, "x"));
        kernel.record("3,100,5001000,-;" + killed(7, "x"));
        assertEquals(1, kernel.kills().size());
    }

    @ParameterizedTest
    @CsvSource({"-1, 4", "99, 4", "101, 4", "102, 3", "103, 3", "104, 2", "105, 1", "106, 0", "500, 0"})
    void afterARestart(long after, int kills) {
        String[] texts = {
            invoked("x"),
            summary("/a", "/a/c", "x", 7),
            killed(7, "x"),
            group("/a"),
            killed(8, "y"),
            killed(7, "x"),
            killed(9, "z")
        };
        List<OomKill> all = killsIn(texts);
        FakeKernelLog kernel = new FakeKernelLog(after).prints(texts);
        assertEquals(all.subList(4 - kills, 4), kernel.kills(), "does not repeat earlier kills");
        assertEquals(0, kernel.reader().lost());
        assertEquals(Math.max(after, 106), kernel.reader().position());
    }

    @Test
    void countsRecordsOverwrittenBeforeARestart() {
        assertEquals(49, new FakeKernelLog(50).prints("x").reader().lost());
        assertEquals(0, new FakeKernelLog(99).prints("x").reader().lost());
        assertEquals(100, new FakeKernelLog(0).prints("x").reader().lost() + 1);
    }
}
