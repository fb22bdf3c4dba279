package io.kubepods.lab.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.kubepods.Repository;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.plugin.answers.Explanation;
import io.kubepods.plugin.answers.TopReport;
import io.kubepods.plugin.check.PluginCatalogue;
import io.kubepods.plugin.fetch.Selection;
import io.kubepods.plugin.fetch.Target;
import io.kubepods.plugin.print.PluginTexts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** Asks about each workload of the {@link SavedCluster}s in a folder. {@code -Dclusters=FOLDER} takes other ones. */
class SavedClustersTest {
    static final Path OWN = Repository.path("agent/lab/src/test/resources/clusters");

    static List<Path> clusters() throws IOException {
        try (Stream<Path> all = Files.list(Path.of(System.getProperty("clusters", OWN.toString())))) {
            return all.filter(Files::isDirectory).sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("clusters")
    void topAndExplainFindTheSameProblems(Path folder) throws Exception {
        SavedCluster cluster = new SavedCluster(folder);
        Set<String> explained = new TreeSet<>();
        for (JsonNode object : Stream.of("deployments", "statefulsets", "pods")
                .flatMap(kind -> cluster.objects.all(kind).stream())
                .toList()) {
            JsonNode metadata = object.path("metadata");
            if (!metadata.has("ownerReferences")) {
                String name = object.path("kind").asString().toLowerCase(Locale.ROOT) + "/"
                        + metadata.path("name").asString();
                Explanation answer = cluster.commands
                        .explain(Target.parse(name, metadata.path("namespace").asString()))
                        .printed();
                assertFalse(PluginTexts.of(answer, cluster.time).contains("report this bug"), name);
                add("workload", answer.problems(), explained);
                answer.pods().stream()
                        .filter(pod -> !pod.isDeleted())
                        .forEach(pod -> add(pod.pod(), pod.problems(), explained));
            }
        }
        TopReport top = cluster.commands.top("");
        Set<String> listed = new TreeSet<>();
        top.containers()
                .forEach(row -> add(row.container().pod(), row.container().problems(), listed));
        top.workloads().forEach(each -> add("workload", each.problems(), listed));
        assertEquals(explained, listed);
    }

    private static void add(String subject, List<Problem> problems, Set<String> all) {
        problems.stream()
                .filter(each -> !PluginCatalogue.has(each, Trait.FOLLOWS_PODS))
                .filter(each -> !each.id().equals("differs_from_template")) // top fetches no templates
                .forEach(each -> all.add(subject + " " + each.id()));
    }

    /** A part after "!" must be missing. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            namespace-fix-ignores-the-autoscaler   |        | minAllowed~!raise limits.memory from
            namespace-fix-ignores-the-autoscaler   | node-1 | minAllowed~!raise limits.memory from
            evictions-of-three-pods-told-as-one    | node-1 | 3 pods, the last being~!3 times
            full-volume-before-the-last-fatal-line |        | 1 cause of trouble~ran out of disk space~enlarge the volume~!Fix the error
            """)
    void theOverviewHasTheCauseAndTheFix(String folder, @Nullable String node, String parts) throws Exception {
        Selection selection = node == null ? new Selection("shop", "", "") : new Selection("", "", node);

        assertHas(parts, PluginTexts.of(new SavedCluster(OWN.resolve(folder)).commands.overview(selection), selection));
    }

    /** A part after "!" must be missing. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            log-first-error-is-the-cause   | spring   | password authentication failed~…~kubectl logs spring -n shop -c app --previous
            log-first-error-is-the-cause   | mysql    | Unable to lock
            log-first-error-is-the-cause   | rabbitmq | disk_free_limt
            log-json-with-nested-fields    | reason   | Operation not permitted
            log-json-with-nested-fields    | key      | is too open
            log-error-of-npm-itself        | npm      | Missing script
            log-without-an-error           | web      | log has no error~!…
            log-secrets-in-common-forms    | web      | postgres://shop:***@db/shop~Encrypt=true~requirepass~!MadeUp
            log-name-of-a-secret-is-masked | klog     | shop/web-tls
            replicas-with-different-causes | web      | password authentication~disk space
            volume-ownership-takes-long    | files    | fsGroupChangePolicy: OnRootMismatch~!image
            image-name-without-a-registry  | login    | Put the registry into the image
            missing-gpu-is-left-out        | trainer  | 5 of nvidia.com/gpu
            probe-kills-in-a-long-crash-loop | scaler | probably killed because its liveness probe
            all-containers-end-with-255    | dns      | its node or the container runtime restarted
            """)
    void theAnswerHasTheCause(String folder, String name, String parts) throws Exception {
        assertHas(parts, new SavedCluster(OWN.resolve(folder)).explain("shop", name));
    }

    private static void assertHas(String parts, String answer) {
        String text = answer.replaceAll("\\s+", " ");
        for (String part : parts.split("~", -1)) {
            assertEquals(!part.startsWith("!"), text.contains(part.replaceFirst("^!", "")), part + " in " + text);
        }
    }
}
