package io.kubepods.lab.exam;

import io.kubepods.plugin.answers.Gate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * One file of {@code agent/lab/exam/troubles}, or its healthy twin. The first document of the file is the verdict, with these fields:
 *
 * <ul>
 *   <li>{@code until}: the condition under which the trouble has happened
 *   <li>{@code steps}: a list of actions that cause the trouble. {@code until: CONDITION} waits, {@code create: pod/NAME} creates an object late, and
 *       {@code run: COMMAND} can call the functions of {@code steps.sh}
 *   <li>{@code ask}: the argument of {@code explain}. Default: the last object
 *   <li>{@code problem}, {@code container}: the id of the problem, and its container. Without an id, there must be no problem
 *   <li>{@code note}: instead of {@code problem}: the id of a verdict that must be only a note
 *   <li>{@code facts}: what the title, evidence, suspicion and fix of that problem must say
 *   <li>{@code also}: the ids of other problems that are true, and may be reported
 *   <li>{@code meanwhile}: the ids of problems that may be reported until the right verdict is known
 *   <li>{@code within}: the seconds from {@code until} to the right answer in the replay. Default: 20
 *   <li>{@code says}, {@code never}: what the whole text must say, and must not
 *   <li>{@code describe}: words that both {@code kubectl describe} and {@code explain} must print
 *   <li>{@code gate}: {@code passed} or {@code failed}: the outcome of {@code explain --wait}, which starts after {@code until}
 *   <li>{@code cure}: {@code true} if a printed command must cure the trouble. Like {@code twin}, it can have a {@code change} of the manifest
 *   <li>{@code twin}: {@code change} replaces text of the manifest, and {@code until} is its condition (default: ready). The twin may have only the
 *       problems in its own {@code also} and {@code meanwhile}
 * </ul>
 *
 * <p>Conditions, ids and facts are regular expressions. The exam writes a line for each pod status and Event in the trouble's namespace, and a condition
 * must match one of these lines. Examples are "main {phase:Running,…}", {@code main deleted} and {@code Warning FailedMount: …}.
 *
 * <p>Objects and containers are named {@code main}, and each trouble has a namespace of its own. Pods use the node's network and have no token. The
 * image runs {@code trouble.c}; that file describes the arguments. The PriorityClass {@code high} exists. The word {@code hunter2} stands for a secret,
 * and must not appear in any JSON. All pods of a wave share 800m and 900Mi.
 *
 * <p>Waves run one after the other. The guest has one CPU. Keep a trouble out of the wave {@code calm} if it burns CPU, fills the memory or has large
 * requests. The troubles of {@code before-agent} happen before the agent's first start. If a trouble takes more than three minutes, put it in a wave
 * whose name begins with {@code slow}. {@code .ci/full} skips those waves.
 *
 * <p>The waves {@code slow-healthy*} run healthy real programs for 30 minutes. These share 4900Mi of memory. They use the image {@code lab/programs:1},
 * and need a JDK 25 on this machine. The step {@code run: load PORT LOAD} sends requests.
 *
 * @param name also its namespace
 * @param steps the last one waits until the trouble has happened
 * @param within the right answer must come so soon after that
 * @param gate the outcome of {@code explain --wait}; null if that is not asked
 * @param curable the version whose printed commands are run; null if none can cure it
 */
public record Trouble(
        String wave,
        String name,
        List<ObjectNode> objects,
        List<Step> steps,
        String target,
        Expectation expected,
        Duration within,
        Gate.@Nullable State gate,
        @Nullable Trouble twin,
        @Nullable Trouble curable) {
    static final String BEFORE_AGENT = "before-agent";

    /** The start of the names of the waves with healthy workloads. */
    public static final String HEALTHY = "slow-healthy";

    private static final int DEFAULT_WITHIN_SECONDS = 20;
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final Set<String> FIELDS = Set.of(
            "steps",
            "until",
            "ask",
            "problem",
            "note",
            "container",
            "facts",
            "also",
            "meanwhile",
            "says",
            "never",
            "describe",
            "twin",
            "gate",
            "cure",
            "within");

    enum Action {
        UNTIL,
        CREATE,
        RUN
    }

    record Step(Action action, String argument) {}

    /** Returns the troubles in the order of their waves. */
    public static List<Trouble> readAll(Path directory) throws IOException {
        List<Trouble> all = new ArrayList<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(each -> each.toString().endsWith(".yaml"))
                    .sorted()
                    .toList()) {
                String wave = directory.relativize(file).getName(0).toString();
                all.add(parse(wave, file.getFileName().toString().replace(".yaml", ""), Files.readString(file)));
            }
        }
        all.sort(Comparator.comparing(trouble -> !trouble.wave.equals(BEFORE_AGENT)));
        return all;
    }

    static Trouble parse(String wave, String name, String text) {
        String[] parts = text.split("(?m)^---\n", 2);
        JsonNode card = YAML.readTree(parts[0]);
        if (!FIELDS.containsAll(card.propertyNames())
                || !Set.of("change", "until", "meanwhile", "also")
                        .containsAll(card.path("twin").propertyNames())) {
            throw new IllegalArgumentException(name + " has an unknown field: " + card.propertyNames());
        }
        List<ObjectNode> objects = objects(parts[1]);
        String target = card.path("ask").asString(Manifests.reference(objects.getLast()));
        Duration within = Duration.ofSeconds(card.path("within").asInt(DEFAULT_WITHIN_SECONDS));
        Trouble twin = null;
        if (card.has("twin")) {
            twin = new Trouble(
                    wave,
                    name + "-twin",
                    objects(changed(parts[1], card.path("twin").required("change"))),
                    steps(card, card.path("twin").path("until").asString("type:Ready,[^}]*status:True")),
                    target,
                    Expectation.of(card.path("twin")),
                    within,
                    null,
                    null,
                    null);
        }
        return new Trouble(
                wave,
                name,
                objects,
                steps(card, card.required("until").asString()),
                target,
                Expectation.of(card),
                within,
                card.has("gate")
                        ? Gate.State.valueOf(card.path("gate").asString().toUpperCase(Locale.ROOT))
                        : null,
                twin,
                card.has("cure")
                        ? curable(wave, name, card, changed(parts[1], card.at("/cure/change")), within)
                        : null);
    }

    /** The conditions of a pod do not hold for its Deployment, so it has happened when it gets a command. */
    private static Trouble curable(String wave, String name, JsonNode card, String manifest, Duration within) {
        List<ObjectNode> objects = documents(manifest)
                .map(Manifests::patchable)
                .map(Manifests::completed)
                .toList();
        String target = Manifests.reference(objects.getLast());
        return new Trouble(
                wave, name, objects, steps(card, ""), target, Expectation.of(card), within, null, null, null);
    }

    private static String changed(String manifest, JsonNode changes) {
        String result = manifest;
        for (Map.Entry<String, JsonNode> change : changes.properties()) {
            if (!result.contains(change.getKey())) {
                throw new IllegalArgumentException(
                        "The twin changes \"" + change.getKey() + "\", which is not in:\n" + manifest);
            }
            result = result.replace(change.getKey(), change.getValue().asString());
        }
        return result;
    }

    private static List<ObjectNode> objects(String manifest) {
        return documents(manifest).map(Manifests::completed).toList();
    }

    private static Stream<ObjectNode> documents(String manifest) {
        return Stream.of(manifest.split("(?m)^---\n", -1)).map(document -> (ObjectNode) YAML.readTree(document));
    }

    private static List<Step> steps(JsonNode card, String until) {
        Stream<Step> written = card.path("steps")
                .valueStream()
                .flatMap(JsonNode::propertyStream)
                .map(step -> new Step(
                        Action.valueOf(step.getKey().toUpperCase(Locale.ROOT)),
                        step.getValue().asString()));
        return Stream.concat(written, Stream.of(new Step(Action.UNTIL, until))).toList();
    }

    /** Returns the objects that no step creates. */
    List<ObjectNode> firstObjects() {
        return objects.stream()
                .filter(object -> !steps.contains(new Step(Action.CREATE, Manifests.reference(object))))
                .toList();
    }

    ObjectNode object(String reference) {
        return objects.stream()
                .filter(object -> Manifests.reference(object).equals(reference))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(name + " has no " + reference));
    }

    /** Changes with the manifest, so that an outdated recording is noticed. */
    public String fingerprint() {
        return Integer.toHexString(objects.toString().hashCode());
    }

    public boolean isSelectedBy(String regex) {
        return (wave + "/" + name).matches(regex);
    }

    public boolean runsRealPrograms() {
        return objects.toString().contains(Manifests.PROGRAMS);
    }

    /** Such a wave runs real programs for half an hour. */
    public boolean isInHealthyWave() {
        return wave.startsWith(HEALTHY);
    }

    public Stream<Trouble> withTwin() {
        return Stream.of(this, twin).filter(Objects::nonNull);
    }
}
