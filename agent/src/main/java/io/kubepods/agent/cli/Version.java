package io.kubepods.agent.cli;

import java.util.Objects;

/** The version and the commit in the jar's manifest. */
public final class Version {
    public static final String NUMBER =
            Objects.requireNonNullElse(Version.class.getPackage().getImplementationVersion(), "development");

    /** The commit; "" for a build without git. */
    public static final String COMMIT =
            Objects.requireNonNullElse(Version.class.getPackage().getSpecificationVersion(), "");

    /** The version with the commit, as in 0.1.0+0a1b2c3d. */
    public static final String BUILD = COMMIT.isEmpty() ? NUMBER : NUMBER + "+" + COMMIT;

    private Version() {}
}
