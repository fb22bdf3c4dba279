package io.kubepods.linux.cgroup;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.podPath;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Seed;
import io.kubepods.linux.kernel.Errno;
import io.kubepods.linux.kernel.ErrorCounts;
import io.kubepods.linux.kernel.KernelDirectories;
import io.kubepods.linux.kernel.KernelDirectory;
import io.kubepods.linux.kernel.KernelFile;
import io.kubepods.linux.kernel.PosixFiles;
import io.kubepods.linux.kernel.ValueReader;
import io.kubepods.linux.procfs.InitProcessReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A pod creates ten thousand cgroups with arbitrary names wherever it can. The test counts how many of them the agent lists. */
class HostileCgroupsTest implements CgroupListener {
    private static final int MANY = 10_000;
    private static final Path ROOT = Path.of("/cgroup");
    private static final String POD = podPath(1);
    private static final String CONTAINER = containerPath(1, 1);

    private final Random random = Seed.random(HostileCgroupsTest.class);
    private final ErrorCounts errors = new ErrorCounts("errors_total");
    /** Names with inodes, by the path of the parent directory. */
    private final Map<String, Map<String, Long>> directories = new HashMap<>();

    private final List<String> present = new ArrayList<>();
    private final CgroupTree tree =
            new CgroupTree(this::list, ROOT, errors, new HeapCapacity(Long.MAX_VALUE), PodFacts.NONE, this);
    private int listings;
    private int reads;
    private long lastInode;

    private int list(KernelDirectory which, KernelDirectories.Subdirectory each) {
        listings++;
        Map<String, Long> entries = directories.get(which.toString());
        if (entries == null) {
            return -Errno.ENOENT;
        }
        List<Map.Entry<String, Long>> all = new ArrayList<>(entries.entrySet());
        Collections.shuffle(all, random); // the kernel lists directories in the order of a hash
        for (Map.Entry<String, Long> entry : all) {
            byte[] name = entry.getKey().getBytes(UTF_8);
            each.found(entry.getValue(), name, 0, name.length);
        }
        return 0;
    }

    private void cgroup(String path) {
        String at = ROOT.toString();
        for (String name : path.split("/", -1)) {
            directories.computeIfAbsent(at, _ -> new HashMap<>()).computeIfAbsent(name, _ -> ++lastInode);
            at += "/" + name;
        }
        directories.computeIfAbsent(at, _ -> new HashMap<>());
    }

    @Override
    public void appeared(Cgroup cgroup) {
        present.add(cgroup.path().substring(1));
    }

    @Override
    public void vanished(Cgroup cgroup) {
        present.remove(cgroup.path().substring(1));
    }

    private int listingsOfATick() {
        listings = 0;
        tree.refresh(0);
        return listings;
    }

    @BeforeEach
    void makePod() {
        cgroup(CONTAINER);
        cgroup(containerPath(1, 2));
        cgroup(containerPath(2, 3));
    }

    @Test
    void besideThePodsContainersTheOldestAreTaken() {
        for (int i = 0; i < MANY; i++) {
            cgroup(POD + "/" + (i % 2 == 0 ? id(100 + i) : "x" + i));
        }
        tree.searchEverywhere(0);
        assertEquals(1, tree.podsWithTooManyChildren());
        assertTrue(present.containsAll(List.of(CONTAINER, containerPath(1, 2), containerPath(2, 3))));
        assertEquals(
                NewSubdirectories.MAX_CHILDREN,
                present.stream().filter(path -> path.startsWith(POD + "/")).count());
        assertTrue(present.contains(POD + "/" + id(100)), "the first of them");
        assertTrue(listingsOfATick() < NewSubdirectories.MAX_CHILDREN + 10, () -> listings + " listings");

        List<String> before = List.copyOf(present);
        tree.searchEverywhere(0);
        assertEquals(before, present, "nothing comes and goes");

        directories.values().forEach(entries -> entries.keySet().removeIf(name -> name.matches("x.*|[0-9a-f]{64}")));
        tree.refresh(0);
        tree.refresh(0);
        assertEquals(0, tree.podsWithTooManyChildren());
        assertEquals(7, tree.size());
    }

    @Test
    void aPodThatGoesIsNotCappedAnyMore() {
        for (int i = 0; i < MANY; i++) {
            cgroup(POD + "/x" + i);
        }
        tree.searchEverywhere(0);
        assertEquals(1, tree.podsWithTooManyChildren());
        directories.values().forEach(entries -> entries.remove(POD.substring(POD.lastIndexOf('/') + 1)));
        tree.refresh(0);
        assertEquals(0, tree.podsWithTooManyChildren());
    }

    @Test
    void belowAContainerTheyAreNotLookedAt() {
        tree.searchEverywhere(0);
        int size = tree.size();
        for (int i = 0; i < CgroupTree.LISTINGS_FOR_INNER; i++) {
            tree.refresh(0);
        }
        int before = listingsOfATick();
        for (int i = 0; i < MANY; i++) {
            cgroup(CONTAINER + "/x" + i);
        }
        assertEquals(before, listingsOfATick());
        assertEquals(size, tree.size());
        assertEquals(0, tree.podsWithTooManyChildren());
    }

    /** Nested in each other, or all in the same directory. */
    @Test
    @Tag("stress")
    void inSearchOfTheFirstProcessFewAreLookedAt() {
        StringBuilder deepest = new StringBuilder(CONTAINER);
        for (int i = 0; i < MANY; i++) {
            if (i < 1_000) {
                cgroup(deepest.append("/x").toString());
            }
            cgroup(containerPath(1, 2) + "/x" + i);
        }
        InitProcessReader processes = new InitProcessReader(
                new PosixFiles(), new ValueReader(this::read, errors, errors), this::list, Path.of("/proc"));
        for (String path : List.of(CONTAINER, containerPath(1, 2))) {
            listings = 0;
            reads = 0;
            processes.beginSample();
            assertNull(processes.find(Cgroup.root(new KernelDirectory(ROOT)).child(path, 7), 0));
            assertTrue(listings <= 128, () -> listings + " listings");
            assertTrue(reads <= 128, () -> reads + " reads");
            assertEquals(1, processes.cappedContainers());
        }
        processes.beginSample();
        processes.find(Cgroup.root(new KernelDirectory(ROOT)).child(containerPath(2, 3), 7), 0);
        assertEquals(0, processes.cappedContainers());
    }

    @Test
    void aNameThatIsNoTextIsLeftOut() {
        byte[] name = {'x', (byte) 0xff};
        CgroupTree one = new CgroupTree(
                (which, each) -> {
                    if (which.toString().equals(ROOT.toString())) {
                        each.found(7, name, 0, name.length);
                    }
                    return 0;
                },
                ROOT,
                errors,
                new HeapCapacity(Long.MAX_VALUE),
                PodFacts.NONE,
                this);
        one.searchEverywhere(0);
        one.searchEverywhere(0);
        assertEquals(List.of(), present, "it would be another each time");
    }

    /** They contain no processes. */
    private int read(KernelFile file, long offset, byte[] into) {
        assertEquals("cgroup.procs", file.name());
        reads++;
        return 0;
    }
}
