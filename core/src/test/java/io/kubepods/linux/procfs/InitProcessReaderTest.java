package io.kubepods.linux.procfs;

import static io.kubepods.PlainNode.containerPath;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.OpenDescriptors;
import io.kubepods.PlainNode;
import io.kubepods.PlainNode.ProcessFiles;
import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.kernel.Errno;
import io.kubepods.linux.kernel.ErrorCounts;
import io.kubepods.linux.kernel.ErrorCounts.Kind;
import io.kubepods.linux.kernel.KernelDirectory;
import io.kubepods.linux.kernel.KernelFile;
import io.kubepods.linux.kernel.KernelFiles;
import io.kubepods.linux.kernel.PosixFiles;
import io.kubepods.linux.kernel.Recheck;
import io.kubepods.linux.kernel.ValueReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class InitProcessReaderTest {
    private static final String CONTAINER = containerPath(1, 1);

    @TempDir
    Path directory;

    private PlainNode node;
    private Cgroup container;
    private InitProcessReader processes;

    private final PosixFiles posix = new PosixFiles();
    private final ErrorCounts readErrors = new ErrorCounts("read_errors_total");
    private final ErrorCounts malformed = new ErrorCounts("malformed_total");
    /** Errnos instead of file contents, by the end of the path. */
    private final Map<String, Integer> failing = new HashMap<>();

    private int read(KernelFile file, long offset, byte[] into) {
        for (Map.Entry<String, Integer> failure : failing.entrySet()) {
            if (file.toString().endsWith(failure.getKey())) {
                return -failure.getValue();
            }
        }
        return posix.read(file, offset, into);
    }

    @BeforeEach
    void makeNode() {
        node = new PlainNode(directory);
        node.cgroup(CONTAINER);
        container = Cgroup.root(new KernelDirectory(node.cgroupfs)).child(CONTAINER, 7);
        processes = with(this::read);
    }

    private InitProcessReader with(KernelFiles files) {
        return new InitProcessReader(posix, new ValueReader(files, readErrors, malformed), posix, node.procfs);
    }

    @AfterEach
    void nothingIsLeaked() {
        container.close(posix);
        OpenDescriptors.assertNone(posix, directory);
    }

    private int found() {
        InitProcess found = processes.find(container, 0);
        return found == null ? 0 : found.pid();
    }

    private void process(int pid, int parent, String nsPids) {
        node.process(CONTAINER, pid, new ProcessFiles("p" + pid, parent, nsPids));
    }

    private void nothingIsCounted() {
        Map<Kind, Long> all = new HashMap<>();
        readErrors.forEach(all::put);
        malformed.forEach(all::put);
        assertEquals(Map.of(), all);
    }

    @Test
    void theFirstOfItsPidNamespace() {
        process(300, 200, "300\t17");
        process(200, 90, "200\t1");
        process(100, 90, "100\t20");
        InitProcess found = processes.find(container, 0);
        assertNotNull(found);
        assertEquals(200, found.pid());
        assertEquals("p200", found.command());
        nothingIsCounted();
    }

    @Test
    void inASharedPidNamespaceTheOneWhoseParentIsOutside() {
        process(400, 300, "400");
        process(300, 90, "300");
        process(500, 300, "500");
        assertEquals(300, found());
    }

    @Test
    void ofSeveralWithParentsOutsideTheOneThatJoinedFirst() {
        process(700, 91, "700\t70");
        process(300, 90, "300\t30");
        process(500, 92, "500\t50");
        assertEquals(700, found());
    }

    @Test
    void aContainerInTheContainerHasANumberOneToo() {
        process(900, 800, "900\t77\t1");
        process(800, 90, "800\t1");
        assertEquals(800, found());
        node.write(CONTAINER, "cgroup.procs", "800\n900\n");
        assertEquals(800, found());
    }

    @Test
    void theNodesOwnFirstProcessIsNoContainers() {
        process(1, 0, "1");
        process(800, 90, "800\t1");
        assertEquals(800, found());
    }

    @Test
    void processesInCgroupsBelowOnly() {
        node.cgroup(CONTAINER + "/system.slice/sshd.service");
        node.cgroup(CONTAINER + "/init.scope");
        node.process(CONTAINER + "/system.slice/sshd.service", 300, new ProcessFiles("sshd", 200, "300\t9"));
        node.process(CONTAINER + "/init.scope", 200, new ProcessFiles("systemd", 90, "200\t1"));
        assertEquals(200, found());
        nothingIsCounted();
    }

    @ParameterizedTest
    @CsvSource({"500, false", "1100, true"})
    void aListThatSkipsACgroupSaysSo(int processesInEach, boolean isTruncated) {
        for (String child : List.of("/a", "/b")) {
            node.cgroup(CONTAINER + child);
            node.write(CONTAINER + child, "cgroup.procs", "7\n".repeat(processesInEach));
        }
        ProcessLister lister = new ProcessLister(new ValueReader(posix, readErrors, malformed), posix);
        assertTrue(lister.list(container, 0));
        assertEquals(isTruncated, lister.isTruncated());
    }

    @Test
    void ownProcessesComeBeforeThoseBelow() {
        process(300, 90, "300\t1");
        node.cgroup(CONTAINER + "/docker/x");
        node.process(CONTAINER + "/docker/x", 200, new ProcessFiles("inner", 90, "200\t1"));
        assertEquals(300, found());
    }

    @Test
    void noProcess() {
        assertEquals(0, found());
        assertFalse(processes.areHidden());
        nothingIsCounted();
    }

    @Test
    void processesOutsideOurNamespaceAreHidden() {
        node.write(CONTAINER, "cgroup.procs", "0\n0\n0\n");
        node.init("kubepods.slice", 200, "elsewhere");
        assertEquals(0, found());
        assertTrue(processes.areHidden());
        nothingIsCounted();
    }

    @Test
    void aProcessThatHasEnded() {
        process(200, 90, "200\t1");
        process(300, 90, "300\t31");
        node.end(200);
        assertEquals(300, found());
        node.end(300);
        assertEquals(0, found());
        nothingIsCounted();
    }

    @Test
    void aProcessThatEndsDuringTheRead() {
        process(200, 90, "200\t1");
        failing.put("/200/status", Errno.ESRCH);
        assertEquals(0, found());
        nothingIsCounted();
    }

    @Test
    void aCgroupThatHasGone() {
        for (int errno : new int[] {Errno.ENOENT, Errno.ENODEV}) {
            failing.put("cgroup.procs", errno);
            assertEquals(0, found());
        }
        nothingIsCounted();
    }

    @Test
    void aThreadedCgroupListsNoProcesses() {
        failing.put("cgroup.procs", Errno.EOPNOTSUPP);
        assertEquals(0, found());
        nothingIsCounted();
    }

    @Test
    void troubleIsCounted() {
        failing.put("cgroup.procs", Errno.EIO);
        assertEquals(0, found());
        assertEquals(1, readErrors.count(new Kind("cgroup.procs", "EIO")));
    }

    @Test
    void anUnreadableListIsNotZeroProcesses() {
        process(200, 90, "200\t1");
        process(300, 200, "300\t2");
        InitProcess init = Objects.requireNonNull(processes.find(container, 0));
        BadnessReader badness =
                new BadnessReader(new ValueReader(this::read, readErrors, malformed), posix, node.procfs);
        badness.readHighest(init, container, Value.ABSENT, 1_000, 0);
        assertEquals(2, badness.processCount());

        failing.put("cgroup.procs", Errno.EIO);
        badness.readHighest(init, container, Value.ABSENT, 1_000, 0);
        assertEquals(Value.ABSENT, badness.processCount());
        init.close(posix);
    }

    @Test
    void troubleWithAProcessIsCounted() {
        process(200, 90, "200\t1");
        failing.put("/200/status", Errno.EACCES);
        assertEquals(0, found());
        assertEquals(1, readErrors.count(new Kind("status", "EACCES")));
    }

    @Test
    void malformedPidsAreCountedAndTheOthersStand() {
        process(200, 90, "200\t1");
        node.write(CONTAINER, "cgroup.procs", "x\n200\n");
        assertEquals(200, found());
        assertEquals(1, malformed.count(new Kind("cgroup.procs", "malformed")));
    }

    @Test
    void aListThatEndsInTheMiddleOfANumberDoesNotLeakIntoTheNext() {
        node.cgroup(CONTAINER + "/a");
        node.cgroup(CONTAINER + "/b");
        node.process(CONTAINER + "/a", 200, new ProcessFiles("x", 90, "200\t1"));
        node.process(CONTAINER + "/b", 200, new ProcessFiles("x", 90, "200\t1"));
        int[] reads = {0};
        InitProcessReader cut = with((file, offset, into) -> {
            boolean isBelow =
                    file.name().equals("cgroup.procs") && !file.toString().endsWith("scope/cgroup.procs");
            if (isBelow && reads[0]++ < 2) {
                into[0] = '7';
                return reads[0] == 1 ? 1 : -Errno.ENODEV;
            }
            return read(file, offset, into);
        });
        InitProcess found = cut.find(container, 0);
        assertNotNull(found);
        assertEquals(200, found.pid());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "Name:\tx\n", "Name:\tx\nPPid:\t?\nNSpid:\t?\n", "\0\0\0"})
    void aMalformedStatusIsNoCandidate(String text) throws IOException {
        process(200, 90, "200");
        process(300, 90, "300");
        Files.writeString(node.procfs.resolve("200/status"), text);
        assertEquals(300, found());
    }

    @ParameterizedTest
    @ValueSource(strings = {"a b", "x) S 1 (", ")", "((", "NSpid:\t1"})
    void aNameOfItsOwnChoosing(String command) {
        node.process(CONTAINER, 200, new ProcessFiles(command, 90, "200\t1"));
        InitProcess found = processes.find(container, 0);
        assertNotNull(found);
        assertEquals(command, found.command());
    }

    @Test
    void fiveThousandProcesses() throws IOException {
        StringBuilder pids = new StringBuilder();
        for (int pid = 2_000; pid < 7_000; pid++) {
            pids.append(pid).append('\n');
        }
        node.init(CONTAINER, 2_000, "first");
        Files.writeString(node.cgroupfs.resolve(CONTAINER).resolve("cgroup.procs"), pids, StandardCharsets.US_ASCII);
        assertEquals(2_000, found());
        nothingIsCounted();
    }

    private InitProcess init(int pid) {
        node.init(CONTAINER, pid, "java");
        InitProcess found = processes.find(container, 0);
        assertNotNull(found);
        return found;
    }

    @Test
    void readAgainAndAgain() throws IOException {
        InitProcess init = init(200);
        assertEquals(Value.ABSENT, init.oomScoreAdj());
        assertTrue(processes.read(init, 0));
        assertEquals(-997, init.oomScoreAdj());
        assertEquals(3, init.oomScore());
        Files.writeString(node.procfs.resolve("200/oom_score_adj"), "1000\n");
        Files.writeString(node.procfs.resolve("200/oom_score"), "1333\n");
        assertTrue(processes.read(init, 0));
        assertEquals(1_000, init.oomScoreAdj());
        assertEquals(1_333, init.oomScore());
        assertTrue(init.directory.isKept());
        init.close(posix);
        nothingIsCounted();
    }

    @Test
    void troubleCostsItsOwnValue() {
        InitProcess init = init(200);
        assertTrue(processes.read(init, 0));
        failing.put("oom_score", Errno.EACCES);
        assertTrue(processes.read(init, 0));
        assertEquals(-997, init.oomScoreAdj());
        assertEquals(Value.ABSENT, init.oomScore());
        assertEquals(1, readErrors.count(new Kind("oom_score", "EACCES")));
        init.close(posix);
    }

    @Test
    void malformedValuesAreAbsentAndCounted() throws IOException {
        InitProcess init = init(200);
        Files.writeString(node.procfs.resolve("200/oom_score_adj"), "many\n");
        assertTrue(processes.read(init, 0));
        assertEquals(Value.ABSENT, init.oomScoreAdj());
        assertEquals(3, init.oomScore());
        assertEquals(1, malformed.count(new Kind("oom_score_adj", "malformed")));
        init.close(posix);
    }

    @ParameterizedTest
    @ValueSource(ints = {Errno.ESRCH, Errno.ENOENT})
    void theEndOfAProcess(int errno) {
        InitProcess init = init(200);
        assertTrue(processes.read(init, 0));
        failing.put("oom_score", errno);
        assertFalse(processes.read(init, 0));
        failing.put("oom_score_adj", errno);
        failing.remove("oom_score"); // the process ends between the two reads
        assertFalse(processes.read(init, 0));
        init.close(posix);
        nothingIsCounted();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNumberThatIsUsedAgainIsAnotherProcess(boolean isKept) {
        InitProcess init = init(200);
        assertTrue(processes.read(init, 0));
        node.end(200);
        assertFalse(processes.read(init, 0));
        node.write(CONTAINER, "cgroup.procs", "");
        process(200, 90, "200\t1");
        if (!isKept) {
            posix.close(init.directory); // the path belongs to the other process
        }
        assertFalse(processes.read(init, 0));
        InitProcess again = processes.find(container, 0);
        assertNotNull(again);
        assertFalse(again.isSame(init));
        assertTrue(processes.read(again, 0));
        init.close(posix);
        again.close(posix);
    }

    /** Reads a process twice, with the same oom_score_adj. */
    private InitProcess readTwice() {
        InitProcess init = init(200);
        assertTrue(processes.read(init, 0));
        assertTrue(processes.read(init, 0));
        return init;
    }

    @Test
    void anAdjustmentThatHasChangedIsReadOnceMore() throws IOException {
        InitProcess init = readTwice();
        Files.writeString(node.procfs.resolve("200/oom_score"), "670\n");
        Files.writeString(node.procfs.resolve("200/oom_score_adj"), "5\n");
        assertTrue(processes.read(init, 0));
        Files.writeString(node.procfs.resolve("200/oom_score_adj"), "6\n");
        assertTrue(processes.read(init, 0));
        assertEquals(6, init.oomScoreAdj());
        init.close(posix);
    }

    /** The kernel computes the same score for -997 and -998. */
    @Test
    void anAdjustmentIsSeenWithinAMinuteIfItsScoreIsUnchanged() throws IOException {
        InitProcess init = readTwice();
        Files.writeString(node.procfs.resolve("200/oom_score_adj"), "-998\n");
        assertTrue(processes.read(init, 0));
        assertEquals(-997, init.oomScoreAdj());
        assertTrue(processes.read(init, Recheck.MINUTE));
        assertEquals(-998, init.oomScoreAdj());
        init.close(posix);
    }

    @Test
    void aStaleValueIsNotKept() {
        InitProcess init = init(200);
        assertTrue(processes.read(init, 0));
        failing.put("oom_score", Errno.EIO);
        failing.put("oom_score_adj", Errno.ENOENT);
        assertFalse(processes.read(init, 0));
        assertEquals(Value.ABSENT, init.oomScoreAdj());
        init.close(posix);
    }
}
