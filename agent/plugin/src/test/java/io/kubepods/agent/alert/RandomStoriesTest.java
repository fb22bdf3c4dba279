package io.kubepods.agent.alert;

import io.kubepods.Effort;
import io.kubepods.InMemory;
import io.kubepods.agent.support.AlertNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays {@link Story}s, and those of an {@link ObedientUser}. {@code -Dstories=300} sets their number, and {@code -Dstories.first} the first seed.
 *
 * <p>With 300 stories, which take 20 minutes: We simulated 300 random nodes with eight cores, and applied the fix of every alert. No workload needed
 * more than two fixes. Summed over all nodes, the requests rose from 985 to 1,308 cores. On each node, the raised requests were at most 1.23 times the
 * CPU demand.
 */
@Tag("long")
class RandomStoriesTest {
    static LongStream seeds() {
        long first = Long.getLong("stories.first", 1);
        return LongStream.range(first, first + Integer.getInteger("stories", Effort.of(5, 300)));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void everyAlertIsTrue(long seed, @TempDir(factory = InMemory.class) Path directory) throws IOException {
        try (AlertNode node = new AlertNode(directory, "verdicts", Story.STEP_SECONDS)) {
            new Story(node, seed).play();
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void anObedientUserIsCured(long seed, @TempDir(factory = InMemory.class) Path directory) throws IOException {
        try (ObedientUser user = new ObedientUser(directory, seed)) {
            user.play();
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void adviseUndoesNoFixOfAUser(long seed, @TempDir(factory = InMemory.class) Path directory) throws IOException {
        try (ObedientUser user = new ObedientUser(directory, seed)) {
            user.withAdvise(directory).play();
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void obedientNeighboursComeToRest(long seed, @TempDir(factory = InMemory.class) Path directory) throws IOException {
        try (AlertNode node = new AlertNode(directory, "verdicts", Story.STEP_SECONDS)) {
            new NeighbourStory(node, seed).play();
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void adviseUndoesNoFixOfANeighbour(long seed, @TempDir(factory = InMemory.class) Path directory)
            throws IOException {
        try (AlertNode node = new AlertNode(directory, "verdicts", Story.STEP_SECONDS)) {
            new NeighbourStory(node, seed).withAdvise(directory).play();
        }
    }
}
