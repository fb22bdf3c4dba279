package io.kubepods.lab.replay;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.kubepods.Repository;
import io.kubepods.diagnosis.problems.Cause;
import io.kubepods.diagnosis.problems.ObjectRef;
import io.kubepods.plugin.answers.Overview;
import io.kubepods.plugin.fetch.Selection;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.print.PluginTexts;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Grades {@code explain --no-agents} for a namespace on clusters with one labelled fault. {@code -Dfaults=FOLDER} has a {@link SavedCluster} for each
 * line of its {@code labels.csv}. The answers go to {@code target/faults.txt}.
 */
@EnabledIfSystemProperty(named = "faults", matches = ".+")
class FaultsBenchmark {
    private enum Mark {
        RIGHT,
        /** The first entry has the culprit, or a workload that is really down, but not the cause. */
        PARTLY,
        SILENT,
        /** The first entry is about something else, which is not down. */
        MISLEADS
    }

    private final Properties causes = new Properties();
    private final Map<Mark, Integer> marks = new EnumMap<>(Mark.class);
    private final StringBuilder answers = new StringBuilder();
    private long ready;
    private long readyAndListed;

    @Test
    void theFirstEntryHasCulpritAndCause() throws Exception {
        Path folder = Path.of(System.getProperty("faults"));
        causes.load(new StringReader(
                Files.readString(Repository.path("agent/lab/src/test/resources/fault-causes.properties"))));
        List<String> labels = Files.readAllLines(folder.resolve("labels.csv"));
        for (String line : labels.subList(1, labels.size())) {
            String[] fields = line.split(",", -1);
            answers.append("\n=== ").append(line);
            grade(
                    new SavedCluster(folder.resolve(fields[0]), Instant.parse(fields[1])),
                    new Selection(fields[2], "", ""),
                    fields[fields.length - 2].replaceFirst(".*/", ""),
                    fields[fields.length - 1]);
        }
        Files.writeString(Path.of("target/faults.txt"), answers);
        System.out.printf(
                "%d cases: %s. Listed although ready: %d of %d workloads%n",
                labels.size() - 1, marks, readyAndListed, ready);
        assertFalse(answers.toString().contains("report this bug"));
    }

    private void grade(SavedCluster cluster, Selection selection, String culprit, String cause) throws Exception {
        Overview overview = cluster.commands.overview(selection);
        String text = PluginTexts.of(overview, selection);
        Mark mark = overview.causes().isEmpty()
                ? Mark.SILENT
                : mark(overview.causes().getFirst(), text.split("\n\n", -1)[1].replaceAll("\\s+", " "), culprit, cause);
        marks.merge(mark, 1, Integer::sum);
        List<String> healthy = Stream.of("deployments", "statefulsets")
                .flatMap(kind -> cluster.objects.all(kind).stream())
                .filter(each -> each.at("/status/readyReplicas").equals(each.at("/spec/replicas"))
                        && each.at("/status/replicas").equals(each.at("/spec/replicas")))
                .map(Api::name)
                .filter(name -> !name.equals(culprit))
                .toList();
        List<String> listed = overview.causes().stream()
                .flatMap(each -> Stream.concat(Stream.of(each.subject()), each.affected().stream()))
                .map(ObjectRef::name)
                .filter(healthy::contains)
                .distinct()
                .toList();
        ready += healthy.size();
        readyAndListed += listed.size();
        answers.append(" " + mark + " " + listed + "\n" + text);
    }

    /** The labels name the namespace for a quota, and the control plane's node for the scheduler. */
    private Mark mark(Overview.Entry first, String text, String culprit, String cause) {
        ObjectRef subject = first.subject();
        boolean hasCulprit =
                (subject.kind().equals("ResourceQuota") ? subject.namespace() : subject.name()).equals(culprit)
                        || first.problem().cause().is(Cause.Kind.SCHEDULER);
        if (hasCulprit
                && Pattern.compile(causes.getProperty(cause, "(?!)"))
                        .matcher(text)
                        .find()) {
            return Mark.RIGHT;
        }
        return hasCulprit || first.isOutage() ? Mark.PARTLY : Mark.MISLEADS;
    }
}
