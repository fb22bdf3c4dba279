package io.kubepods;

/** Lets a test run fewer rounds or a smaller input in the usual build, and all of it in the profile stress. */
public final class Effort {
    private static final boolean IS_STRESS = Boolean.getBoolean("unit.tests.stress");

    private Effort() {}

    public static int of(int usual, int stress) {
        return IS_STRESS ? stress : usual;
    }
}
