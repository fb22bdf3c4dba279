package io.kubepods.agent.contract;

import io.kubepods.GoldenFile;
import io.kubepods.diagnosis.Catalogue;
import io.kubepods.diagnosis.Check;
import io.kubepods.plugin.check.PluginCatalogue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates core/PROBLEMS.md from the checks. */
class ProblemsPageTest {
    private static final int COLUMNS = 140;

    private static final String HEAD = """
            # Problems

            <!-- Generated from the checks by ProblemsPageTest. -->

            `explain`, `top`, `incidents`, the pages and the log all show these problems. The ids are stable; the sentences may change.

            - The worst problem comes first. Its `severity` is from 1 to 100, and is the `trouble` of its container in `top`.
            - A problem that another one explains is named only in that one's evidence.
            - An end has its full severity for ten minutes, and then half of it. It becomes a note after an hour if the container runs again.
            - `top` leaves out deleted pods. `incidents` and `explain` still have their ends.
            - A note has severity 0 and is no trouble.
            - "No problem found" covers only what was checked. A check that lacks its input is listed under "Not checked".
            """;

    @Test
    void thePageHasEveryKind() throws IOException {
        List<Check.Kind> kinds = Catalogue.CHECKS.stream().map(Check::kind).toList();
        GoldenFile.check(
                Path.of("../core/PROBLEMS.md"),
                HEAD
                        + section("Why it ended", kinds.stream().filter(kind -> kind.scope() == Check.Scope.END))
                        + section("What is wrong now", kinds.stream().filter(kind -> kind.scope() != Check.Scope.END))
                        + section("What only the plugin finds", PluginCatalogue.KINDS.stream()));
    }

    private static String section(String title, Stream<Check.Kind> kinds) {
        return "\n## " + title + "\n" + kinds.map(ProblemsPageTest::entry).collect(Collectors.joining());
    }

    private static String entry(Check.Kind kind) {
        return "\n### `" + kind.id() + "`\n" + wrapped(kind.when()) + "\n" + wrapped("**Fix:** " + kind.remedy());
    }

    private static String wrapped(String text) {
        return text.replaceAll("(.{1," + COLUMNS + "})( |$)", "$1\n");
    }
}
