package io.kubepods;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.util.Random;

/**
 * The seed of random tests. It comes from the checked-out commit: one commit always has the same inputs, and the next commit has new ones.
 * {@code -Dkubepods.test.seed=} sets another seed.
 */
public final class Seed {
    private static final String PROPERTY = "kubepods.test.seed";
    private static final long OUTSIDE_GIT = 1;
    private static final long SEED = Long.getLong(PROPERTY, ofCommit());

    private Seed() {}

    public static Random random(Class<?> test) {
        return new Random(of(test));
    }

    /** Returns the seed, and prints it as a flag that repeats the test. */
    public static long of(Class<?> test) {
        System.out.println(test.getSimpleName() + " runs with " + flag());
        return SEED;
    }

    static String flag() {
        return "-D" + PROPERTY + "=" + SEED;
    }

    /** Returns the first 12 hex digits of the commit as a number, or {@link #OUTSIDE_GIT} without a commit. */
    private static long ofCommit() {
        try {
            Process git = new ProcessBuilder("git", "rev-parse", "HEAD").start();
            String commit = new String(git.getInputStream().readAllBytes(), US_ASCII);
            return commit.matches("[0-9a-f]{40,}\\s*") ? Long.parseLong(commit.substring(0, 12), 16) : OUTSIDE_GIT;
        } catch (IOException _) {
            return OUTSIDE_GIT; // git is not installed
        }
    }
}
