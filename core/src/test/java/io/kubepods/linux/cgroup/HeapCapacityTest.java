package io.kubepods.linux.cgroup;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.podPath;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.PlainNode;
import io.kubepods.linux.kernel.ErrorCounts;
import io.kubepods.linux.kernel.PosixFiles;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeapCapacityTest {
    @TempDir
    Path directory;

    /** Counts the exported pods and containers of a node whose pods have three containers each. */
    private Set<String> seen(HeapCapacity room, int pods) {
        PlainNode node = new PlainNode(directory);
        for (int pod = 0; pod < pods; pod++) {
            for (int container = 0; container < 3; container++) {
                node.cgroup(containerPath(pod, 3 * pod + container));
            }
        }
        Set<String> seen = new TreeSet<>();
        PosixFiles posix = new PosixFiles();
        CgroupTree tree = new CgroupTree(
                posix, node.cgroupfs, new ErrorCounts("errors_total"), room, PodFacts.NONE, new CgroupListener() {
                    @Override
                    public void appeared(Cgroup cgroup) {
                        seen.add(cgroup.path().substring(1));
                    }

                    @Override
                    public void vanished(Cgroup cgroup) {
                        cgroup.close(posix);
                        seen.remove(cgroup.path().substring(1));
                    }
                });
        tree.searchEverywhere(0);
        tree.searchEverywhere(0);
        seen.removeIf(path -> !path.contains("-pod"));
        assertEquals(4 * pods, seen.size() + room.leftOut());
        node.remove("kubepods.slice");
        Set<String> found = Set.copyOf(seen);
        tree.searchEverywhere(0);
        assertEquals(0, room.leftOut());
        tree.root().close(posix);
        return found;
    }

    @Test
    void podsAreNeverLeftOut() {
        assertEquals(Set.of(podPath(0), podPath(1)), seen(new HeapCapacity(0), 2));
    }

    @Test
    void asManyAsThereIsRoomFor() {
        assertEquals(7, seen(new HeapCapacity(7), 2).size());
        assertEquals(8, seen(new HeapCapacity(8), 2).size());
    }

    /** The image's old generation of 90 MiB holds 900 pods with a sandbox and three containers each. 32 MiB hold 250. */
    @ParameterizedTest
    @CsvSource({"90, 4791", "32, 1296", "6, 0"})
    void aHeapOfMebibytesHasRoomFor(long mebibytes, long room) {
        assertEquals(room, HeapCapacity.of(mebibytes << 20).room);
    }
}
