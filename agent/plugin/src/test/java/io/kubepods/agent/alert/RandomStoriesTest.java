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
 * Plays {@link Story}s. {@code -Dstories=300} sets their number, and {@code -Dstories.first} the first seed. Both also apply to {@link RandomUsersTest}
 * and {@link RandomNeighboursTest}, which are classes of their own so that they run side by side.
 */
@Tag("long")
class RandomStoriesTest {
    static final String SEEDS = "io.kubepods.agent.alert.RandomStoriesTest#seeds";

    static LongStream seeds() {
        long first = Long.getLong("stories.first", 1);
        return LongStream.range(first, first + Integer.getInteger("stories", Effort.of(5, 300)));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource(SEEDS)
    void everyAlertIsTrue(long seed, @TempDir(factory = InMemory.class) Path directory) throws IOException {
        try (AlertNode node = new AlertNode(directory, "verdicts", Story.STEP_SECONDS)) {
            new Story(node, seed).play();
        }
    }
}
