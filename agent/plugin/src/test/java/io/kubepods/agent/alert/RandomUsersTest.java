package io.kubepods.agent.alert;

import io.kubepods.InMemory;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Plays the stories of an {@link ObedientUser}. */
@Tag("long")
class RandomUsersTest {
    @ParameterizedTest(name = "seed {0}")
    @MethodSource(RandomStoriesTest.SEEDS)
    void anObedientUserIsCured(long seed, @TempDir(factory = InMemory.class) Path directory) throws IOException {
        try (ObedientUser user = new ObedientUser(directory, seed)) {
            user.play();
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource(RandomStoriesTest.SEEDS)
    void adviseUndoesNoFixOfAUser(long seed, @TempDir(factory = InMemory.class) Path directory) throws IOException {
        try (ObedientUser user = new ObedientUser(directory, seed)) {
            user.withAdvise(directory).play();
        }
    }
}
