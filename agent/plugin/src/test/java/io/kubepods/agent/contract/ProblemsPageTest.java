package io.kubepods.agent.contract;

import io.kubepods.GoldenFile;
import io.kubepods.Repository;
import io.kubepods.diagnosis.problems.Catalogue;
import io.kubepods.diagnosis.problems.Check;
import io.kubepods.plugin.check.PluginCatalogue;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates docs/reference/problems.md from the checks. */
class ProblemsPageTest {
    private static final int COLUMNS = 140;

    private static final String HEAD = """
            # Problems

            <!-- Generated from the checks by ProblemsPageTest. -->

            `kubectl kubepods explain` reports all of these problems. The agent itself reports all but [the last group](#what-only-the-plugin-finds).
            The ids are stable; the sentences may change.

            - Answers list the worst problem first. `kubectl kubepods top` shows its severity in the column `trouble`.
            - If one problem causes another, only the cause is listed. Its evidence names the effect.
            - `top` leaves out deleted pods. `incidents` and `explain` still have their terminations.
            - "No problem found" covers only what was checked. A check that lacks its input is listed under "Not checked".

            ## Terms

            - A **problem** is something that is wrong with a pod, such as a limit that delays its work.
            - A **finding** is a setup problem: a costly mistake in a spec or in a node's configuration.
            - A **termination** is the exit of a container, or the eviction of a pod.
            - A **note** is a problem that needs no action now. It has no series and no Event.
            - An **incident** is one moment in which something was killed or terminated abnormally. An OOM incident can kill several processes.
            - An **alert** is [a message](../alerts.md) about a problem that lasts, or about an OOM kill or an eviction.

            A problem's severity, from 0 to 100, says how bad it is for one pod. An alert's severity says whether to wake the person on call. So a pod that is down has a critical
            problem, but its alert is a warning, because other replicas may still serve.

            ## Severity

            | level | `severity` | meaning |
            | --- | --- | --- |
            | critical | from 70 | The pod is down, or was just killed again. |
            | warning | from 20 | The pod was killed once, is not ready, is slowed down, or will probably reach a limit. |
            | info | from 1 | The pod is slowed down a little, a termination was planned, or a setting is risky. |
            | note | 0 | The problem is over, accepted by the pod's owner, or only a distant risk. |

            A termination has its full severity for ten minutes, and then half of it. It becomes a note:

            - an hour later, if the container runs again
            - when its Job has succeeded. The agent cannot see retries on other nodes, so it exports a Job's error for only ten minutes
            - for an OOM kill, when the container runs with a higher limit
            - for a crash in a container's first five minutes, when the restarted container is ready and has run twice as long as the crashed one. It must also have run for one to ten minutes, depending on the number of restarts

            Only throttling under the current CPU limit counts.

            ## Accepted problems

            A problem that [the pod's annotation accepts](../alerts.md#accept-a-problem) is a note. The name of an alert, with or without `Kubepods`, accepts all problems that can open it.
            So does the value of its label `alert`, such as `oom`. If that value is also a problem's id, the agent reads it as the id.
            `throttled` also accepts `throttled_in_bursts` and `pod_throttled`.

            ## Problems as series

            The label `severity` of `kubepods_container_problem` can change while the problem lasts.
            A new termination appears in the next scrape. A network problem appears within two minutes, and any other problem within one minute.
            A problem stays for two minutes after it was last found, so that its series does not flap. The series of a termination lasts for an hour, or for ten minutes if its pod was deleted.
            """;

    @Test
    void thePageHasEveryKind() throws IOException {
        List<Check.Kind> kinds = Catalogue.CHECKS.stream().map(Check::kind).toList();
        Map<String, List<Check.Kind>> groups = new LinkedHashMap<>();
        groups.put(
                "Why it ended",
                kinds.stream().filter(kind -> kind.scope() == Check.Scope.END).toList());
        groups.put(
                "What is wrong now",
                kinds.stream().filter(kind -> kind.scope() != Check.Scope.END).toList());
        groups.put("What only the plugin finds", PluginCatalogue.KINDS);
        StringBuilder sections = new StringBuilder();
        groups.forEach((title, group) -> sections.append(section(title, group.stream())));
        GoldenFile.check(Repository.path("docs/reference/problems.md"), HEAD + sections);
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
