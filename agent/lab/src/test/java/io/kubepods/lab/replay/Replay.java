package io.kubepods.lab.replay;

import io.kubepods.Diagnosed;
import io.kubepods.SimulatedNode;
import io.kubepods.lab.exam.Recorder;
import io.kubepods.lab.exam.Trouble;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/** Plays one recording to several variants at once, and asks each about the staged troubles . */
final class Replay implements AutoCloseable {
    /** In milliseconds. */
    static final int ASK_INTERVAL = 5_000;

    private final int askInterval;

    /** @param texts the last answers of the plain variant */
    record Result(List<String> faults, String texts, String textsWithoutAgents) {}

    interface Watcher {
        void look(Variant plain, Instant now) throws IOException, InterruptedException;
    }

    private final List<String> faults = new ArrayList<>();
    private final Recording recording;
    private final Map<String, Trouble> troubles;
    private final SimulatedNode node;
    private final RecordedFiles files;
    private final List<Variant> variants = new ArrayList<>();
    /** By the name of a trouble, one for each variant. The plain one is the first. */
    private final Map<String, List<Observer>> observers = new TreeMap<>();

    private Replay(
            Recording recording, Map<String, Trouble> troubles, List<Long> seeds, int askInterval, Path directory)
            throws IOException {
        this.askInterval = askInterval;
        this.recording = recording;
        this.troubles = troubles;
        node = Diagnosed.node(directory);
        files = new RecordedFiles(node);
        variants.add(new Variant(node, files, null, false));
        seeds.forEach(seed -> variants.add(new Variant(node, files, seed, recording.isHealthyWave())));
    }

    /**
     * @param troubles by name
     * @param askInterval in milliseconds
     */
    static Result of(
            Recording recording, Map<String, Trouble> troubles, List<Long> seeds, int askInterval, Path directory) {
        try (Replay replay = new Replay(recording, troubles, seeds, askInterval, directory)) {
            replay.run((_, _) -> {});
            return new Result(
                    replay.faults, replay.texts(Observer::text), replay.texts(each -> each.withoutAgents.text()));
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException("Cannot replay " + recording.file(), e);
        }
    }

    /** Shows the plain variant to the watcher after each tick, and asks about no trouble. */
    static void watch(Recording recording, Path directory, Watcher watcher) throws IOException, InterruptedException {
        try (Replay replay = new Replay(recording, Map.of(), List.of(), ASK_INTERVAL, directory)) {
            replay.run(watcher);
        }
    }

    private void run(Watcher watcher) throws IOException, InterruptedException {
        Deque<Recording.Line> lines = new ArrayDeque<>(recording.lines());
        KernelPlayer kernel = new KernelPlayer(recording.kernel(), node.clock, files);
        long askAt = 0;
        for (KernelPlayer.Step step; (step = kernel.next()) != KernelPlayer.Step.END; ) {
            long now = TimeUnit.NANOSECONDS.toMillis(node.clock.nanos());
            while (!lines.isEmpty() && lines.element().time() <= now) {
                play(lines.remove());
            }
            for (Variant variant : variants) {
                variant.run(step, now);
            }
            if (step == KernelPlayer.Step.ROUND && variants.getFirst().agent.isRunning()) {
                watcher.look(variants.getFirst(), node.clock.instant());
            }
            if (step == KernelPlayer.Step.ROUND && now >= askAt) {
                askAt = now + askInterval - 500;
                ask();
            }
        }
        lines.forEach(this::play);
        for (List<Observer> ofTrouble : observers.values()) {
            ofTrouble.forEach(each ->
                    faults.addAll(each.faults(ofTrouble.getFirst(), Duration.ofMillis(askInterval - ASK_INTERVAL))));
        }
    }

    private void play(Recording.Line line) {
        String name = line.content().split(" ", 2)[0];
        switch (line.type()) {
            case STAGED -> stage(name, line.content());
            case HAPPENED -> observersOf(name).forEach(Observer::hasHappened);
            case REMOVED -> observersOf(name).forEach(Observer::isRemoved);
            default -> {
                JsonNode content = line.type() == Recorder.Type.SUMMARY
                        ? MissingNode.getInstance()
                        : JsonMapper.shared().readTree(line.content());
                variants.forEach(variant -> variant.receive(line, content));
            }
        }
    }

    private void stage(String name, String nameAndFingerprint) {
        Trouble trouble = troubles.get(name);
        if (trouble == null || !nameAndFingerprint.equals(name + " " + trouble.fingerprint())) {
            faults.add(name + " has changed since it was recorded. Run: agent/lab/exam/record " + recording.name());
        } else {
            observers.put(
                    name,
                    variants.stream()
                            .map(variant -> new Observer(trouble, variant, node.clock))
                            .toList());
        }
    }

    private List<Observer> observersOf(String trouble) {
        return observers.getOrDefault(trouble, List.of());
    }

    private void ask() throws IOException, InterruptedException {
        for (List<Observer> ofTrouble : observers.values()) {
            for (Observer observer : ofTrouble) {
                observer.ask();
            }
        }
    }

    private String texts(Function<Observer, String> text) {
        return observers.values().stream()
                .map(each -> text.apply(each.getFirst()))
                .collect(Collectors.joining());
    }

    @Override
    public void close() {
        variants.forEach(Variant::close);
    }
}
