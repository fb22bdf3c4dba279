package io.kubepods.agent.fuzz;

import io.kubepods.Seed;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs all seeds of each target, and damaged copies of them. {@code FuzzRun} continues from these seeds with coverage feedback. */
@Tag("runs-once")
@Tag("stress")
class FuzzTest {
    private static final int DAMAGED = 300;
    private static final int DAMAGES = 4;

    @ParameterizedTest
    @EnumSource
    void damagedSeeds(FuzzTarget target) throws IOException, InterruptedException {
        Random random = Seed.random(getClass());
        List<byte[]> seeds = target.seeds();
        for (byte[] each : seeds) {
            target.run(each);
        }
        for (int i = 0; i < DAMAGED; i++) {
            byte[] input = seeds.get(random.nextInt(seeds.size())).clone();
            int damages = 1 + random.nextInt(DAMAGES);
            for (int damage = 0; damage < damages && input.length > 2; damage++) {
                input = damaged(input, random);
            }
            target.run(input);
        }
    }

    private static byte[] damaged(byte[] input, Random random) {
        int at = random.nextInt(input.length);
        byte[] behind = Arrays.copyOfRange(input, at, input.length);
        return switch (random.nextInt(4)) {
            case 0 -> {
                input[at] = (byte) random.nextInt(256);
                yield input;
            }
            case 1 -> Arrays.copyOf(input, at);
            case 2 -> joined(input, behind);
            default -> joined(Arrays.copyOf(input, at), Arrays.copyOfRange(behind, 1, behind.length));
        };
    }

    private static byte[] joined(byte[] one, byte[] other) {
        byte[] joined = Arrays.copyOf(one, one.length + other.length);
        System.arraycopy(other, 0, joined, one.length, other.length);
        return joined;
    }
}
