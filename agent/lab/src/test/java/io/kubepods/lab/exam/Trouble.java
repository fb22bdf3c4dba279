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
 * One file of {@code agent/lab/exam/troubles}, or its healthy twin. The README there describes the fields.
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
        String target = card.path("ask").asString(Manifests.reference(objects.get(objects.size() - 1)));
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
        String target = Manifests.reference(objects.get(objects.size() - 1));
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
