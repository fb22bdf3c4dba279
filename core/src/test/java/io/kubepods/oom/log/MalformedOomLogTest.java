package io.kubepods.oom.log;

import static io.kubepods.oom.log.FakeKernelLog.CONTAINER;
import static io.kubepods.oom.log.FakeKernelLog.POD;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Damage;
import io.kubepods.Seed;
import io.kubepods.linux.cgroup.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Cut, too long or malformed records cause neither an exception nor a kill that is not in the complete records. */
class MalformedOomLogTest {
    private static final String SUMMARY = "6,392,4393760,-;" + FakeKernelLog.summary(POD, CONTAINER, "hog)ger", 157);
    private static final String KILL = "3,393,4393800,-;Memory cgroup out of memory: Killed process 157 (hog)ger)"
            + " total-vm:33860kB, anon-rss:32384kB, file-rss:41kB, shmem-rss:384kB, UID:1000 pgtables:104kB"
            + " oom_score_adj:992";
    private static final String GROUP = "6,394,4393900,-;" + FakeKernelLog.group(CONTAINER);
    private static final String MEMBER = "3,395,4393950,-;" + FakeKernelLog.killed(158, "sidekick");
    private static final List<String> WHOLE = List.of(SUMMARY, KILL, GROUP, MEMBER);

    /** Skips malformed records, like a read of the device. */
    private static List<OomKill> kills(List<byte[]> records) {
        List<OomKill> kills = new ArrayList<>();
        OomLogReader reader = FakeKernelLog.reader(OomLogReader.FROM_THE_BEGINNING, kills::add);
        KmsgRecord record = new KmsgRecord();
        for (byte[] bytes : records) {
            if (record.parse(bytes, bytes.length)) {
                reader.accept(record);
            }
        }
        reader.passOn();
        return kills;
    }

    private static List<byte[]> bytes(List<String> records) {
        return records.stream().map(MalformedOomLogTest::bytes).toList();
    }

    private static byte[] bytes(String record) {
        return (record + "\n").getBytes(ISO_8859_1);
    }

    private static List<OomKill> killsWith(int index, String lie) {
        List<String> records = new ArrayList<>(WHOLE);
        records.set(index, lie);
        return kills(bytes(records));
    }

    /** Each field is correct or absent. The report number may differ. */
    private static void hasNothingNew(List<OomKill> kills, String lie) {
        for (OomKill kill : kills) {
            OomKill truth = kills(bytes(WHOLE)).stream()
                    .filter(other -> other.pid() == kill.pid())
                    .findFirst()
                    .orElseThrow(() -> new AssertionError(lie));
            assertEquals(truth.command(), kill.command(), lie);
            assertCorrectOrAbsent(truth.uid(), kill.uid(), lie);
            assertCorrectOrAbsent(truth.oomScoreAdj(), kill.oomScoreAdj(), lie);
            assertCorrectOrAbsent(truth.anonRss(), kill.anonRss(), lie);
            assertCorrectOrAbsent(truth.fileRss(), kill.fileRss(), lie);
            assertCorrectOrAbsent(truth.shmemRss(), kill.shmemRss(), lie);
            assertTrue(kill.oomMemcg() == null || POD.equals(kill.oomMemcg()), lie);
            assertTrue(kill.taskMemcg() == null || CONTAINER.equals(kill.taskMemcg()), lie);
        }
    }

    private static void assertCorrectOrAbsent(long truth, long found, String lie) {
        assertTrue(found == truth || found == Value.ABSENT, () -> found + " for " + truth + " in " + lie);
    }

    @Test
    void unchangedRecords() {
        List<OomKill> kills = kills(bytes(WHOLE));
        assertEquals(2, kills.size());
        assertEquals(1_000, kills.getFirst().uid());
        assertEquals("hog)ger", kills.getFirst().command());
        hasNothingNew(kills, "nothing");
    }

    /** A record without its newline is incomplete. */
    @Test
    void cutAtEveryOffset() {
        for (int index = 0; index < WHOLE.size(); index++) {
            byte[] whole = bytes(WHOLE.get(index));
            for (int length = 0; length < whole.length; length++) {
                List<byte[]> records = new ArrayList<>(bytes(WHOLE));
                records.set(index, Arrays.copyOf(whole, length));
                hasNothingNew(kills(records), WHOLE.get(index).substring(0, length));
            }
        }
    }

    /** The kernel cuts texts after 1,024 bytes, so only the end of a kill's line can be missing. */
    @Test
    void cutSummaryOrGroupLine() {
        for (int index : new int[] {0, 2}) {
            String whole = WHOLE.get(index);
            for (int length = whole.indexOf(';') + 1; length < whole.length(); length++) {
                hasNothingNew(killsWith(index, whole.substring(0, length)), whole.substring(0, length));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "9223372036854775807",
                "9223372036854775808",
                "18446744073709551615",
                "18446744073709551616",
                "-9223372036854775808",
                "99999999999999999999999999999999999999999999999999",
                "9007199254740992",
                "4294967296",
                "2147483648",
                "12a",
                "1.5",
                "+1",
                "0x10",
                "--1",
                "-",
                ""
            })
    void aNumberThatIsNoneIsAbsentAndAPidThatIsNoneIsNoKill(String lie) {
        for (String key : List.of("anon-rss:", "file-rss:", "shmem-rss:")) {
            OomKill kill =
                    killsWith(1, KILL.replaceFirst(key + "[0-9]+", key + lie)).getFirst();
            long found = key.startsWith("a") ? kill.anonRss() : key.startsWith("f") ? kill.fileRss() : kill.shmemRss();
            boolean fits = lie.equals("4294967296") || lie.equals("2147483648");
            assertEquals(fits ? Long.parseLong(lie) * 1_024 : Value.ABSENT, found, key);
        }
        for (String key : List.of("UID:", "oom_score_adj:")) {
            OomKill kill =
                    killsWith(1, KILL.replaceFirst(key + "[0-9]+", key + lie)).getFirst();
            byte[] number = lie.getBytes(ISO_8859_1);
            long expected = Value.parse(number, 0, number.length);
            long found = key.equals("UID:") ? kill.uid() : kill.oomScoreAdj();
            assertEquals(expected, found, key);
        }
        assertEquals(
                List.of(158),
                killsWith(1, KILL.replace("process 157", "process " + lie)).stream()
                        .map(OomKill::pid)
                        .toList());
        hasNothingNew(killsWith(0, SUMMARY.replace("pid=157", "pid=" + lie)), lie);
        hasNothingNew(killsWith(0, SUMMARY.replace("uid=0", "uid=" + lie)), lie);
        assertEquals(
                List.of(),
                kills(bytes(List.of(
                        "3,1,1,-;Out of memory: Killed process 0 (x) total-vm:1kB, anon-rss:1kB, file-rss:1kB"))));
    }

    @Test
    void tooLongNames() {
        for (String filling : List.of("x", "1", " ", ",", ")", "/", "\\x0a", ",task=", ",pid=1", "(")) {
            String tail = filling.repeat(8_000 / filling.length());
            for (int index = 0; index < WHOLE.size(); index++) {
                killsWith(index, WHOLE.get(index) + tail);
            }
            for (String begin : List.of(
                    "oom-kill:constraint=", "Tasks in /", "Memory cgroup out of memory: Killed process 1 (", "")) {
                kills(bytes(List.of("6,1,1,-;" + begin + tail, "6,2,2,c;" + tail, "6,3,3,c;" + tail, KILL)));
            }
        }
    }

    /** Complete logs with random damage cause no exception, and only kills that can be printed. */
    @Test
    void damagedRuns() {
        Random random = Seed.random(getClass());
        List<String> run = FakeKernelLog.capture("6.12.117/oom").stream()
                .filter(record -> record.contains("oom") || record.contains("out of memory"))
                .toList();
        for (int round = 0; round < 2_000; round++) {
            List<byte[]> records = new ArrayList<>();
            for (String record : run) {
                if (random.nextInt(20) != 0) {
                    records.add(bytes(random.nextInt(4) == 0 ? Damage.done(record, random, 4) : record));
                }
            }
            for (OomKill kill : kills(records)) {
                assertTrue(kill.pid() > 0 && kill.report() >= 0 && kill.report() <= kill.sequence());
                assertTrue(kill.anonRss() >= 0 || kill.anonRss() == Value.ABSENT);
                assertTrue(Objects.requireNonNullElse(kill.oomMemcg(), "/").startsWith("/"));
                assertTrue(Objects.requireNonNullElse(kill.taskMemcg(), "/").startsWith("/"));
            }
        }
    }
}
