package io.kubepods.lab.replay;

import io.kubepods.agent.kubernetes.pods.PodEvents.PodEvent;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.tracking.OngoingProblem;
import io.kubepods.lab.exam.Expectation;
import io.kubepods.lab.exam.Grade;
import io.kubepods.lab.exam.Trouble;
import io.kubepods.plugin.answers.Explanation;
import io.kubepods.plugin.answers.Gate;
import io.kubepods.plugin.fetch.RolloutCollector;
import io.kubepods.plugin.fetch.Target;
import io.kubepods.plugin.print.PluginTexts;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Asks one variant about one trouble for as long as that is staged, and notes what is wrong with the answers. */
final class Observer {
    private static final String TRACED = System.getProperty("replay.trace", "");

    private final Trouble trouble;
    private final Variant variant;
    private final InstantSource clock;
    private final Instant stagedAt;
    private final Target target;
    private final Commands commands;
    private final Agreement agreement;
    private final AgentAgreement agentAgreement;
    final ObserverWithoutAgents withoutAgents;
    private final Records records = new Records();
    /** The first time of each fault. */
    private final Map<String, Instant> faults = new LinkedHashMap<>();

    private @Nullable Instant happenedAt;
    private @Nullable Instant rightAt;
    private Gate.State gate = Gate.State.WAITING;
    private boolean isRemoved;
    private int answers;
    private Grade lastGrade = new Grade(Grade.Mark.SILENT, List.of("was never asked"));
    private Supplier<String> lastText = () -> "";

    Observer(Trouble trouble, Variant variant, InstantSource clock) {
        this.trouble = trouble;
        this.variant = variant;
        this.clock = clock;
        stagedAt = clock.instant();
        target = Target.parse(trouble.target(), trouble.name());
        commands = new Commands(variant.collector, variant.cluster);
        agreement = new Agreement(trouble.name(), commands, variant::isWatchBehind);
        agentAgreement = new AgentAgreement(trouble, variant);
        withoutAgents = new ObserverWithoutAgents(trouble, new Commands(variant.withoutAgents, variant.cluster));
    }

    void hasHappened() {
        happenedAt = clock.instant();
    }

    void isRemoved() {
        isRemoved = true;
        if (trouble.expected().problem().isEmpty()
                && trouble.expected().meanwhile().isEmpty()) {
            events().forEach(event -> add("has got an Event: " + event.message()));
        }
    }

    void ask() throws IOException, InterruptedException {
        if (isRemoved) {
            return;
        }
        Instant now = clock.instant();
        Commands.Explained answer;
        try {
            answer = commands.explain(target);
        } catch (IllegalArgumentException | IOException e) {
            grade(new Expectation.Answer(null, e::getMessage));
            return;
        }
        grade(new Expectation.Answer(problems(answer.printed()), () -> PluginTexts.of(answer.printed(), now)));
        if (variant.isPlain()) {
            withoutAgents
                    .ask(now, lastGrade.mark() == Grade.Mark.RIGHT)
                    .forEach(fault -> add("without agents, " + fault));
        }
        if (trouble.gate() != null && happenedAt != null && gate == Gate.State.WAITING) {
            gate = Gate.of(new RolloutCollector(variant.cluster, clock).collect(target))
                    .state();
        }
        if (variant.agent.isRunning()) {
            answers++;
            agentAgreement.contradictions(answer.judged(), now).forEach(this::add);
            agreement
                    .contradictions(answer.judged(), agentAgreement.series(), now)
                    .forEach(this::add);
            records.update(variant, trouble.name(), now).forEach(this::add);
        }
    }

    /** Includes the notes. */
    static List<Problem> problems(Explanation explanation) {
        return Stream.concat(
                        Stream.of(explanation.problems(), explanation.notes()),
                        explanation.pods().stream().flatMap(pod -> Stream.of(pod.problems(), pod.notes())))
                .flatMap(List::stream)
                .toList();
    }

    private void grade(Expectation.Answer answer) {
        lastGrade = trouble.expected().grade(answer);
        if (trouble.name().matches(TRACED)) {
            System.out.println("=== " + this + " " + after(clock.instant()) + ": " + lastGrade.mark() + "\n"
                    + answer.text().get());
        }
        if (lastGrade.mark() == Grade.Mark.WRONG) {
            lastGrade.reasons().forEach(this::add);
        } else if (lastGrade.mark() == Grade.Mark.RIGHT && happenedAt != null) {
            rightAt = Objects.requireNonNullElse(rightAt, clock.instant());
            lastText = answer.text();
        } else if (rightAt != null && variant.isPlain() && trouble.expected().isMissedBy(answer)) {
            add("is no longer right"); // a fact may get lost, because the kubelet removes old containers
        }
    }

    private void add(String fault) {
        faults.putIfAbsent(fault, clock.instant());
    }

    /**
     * Call after the replay. A seeded variant may know less than the plain one, so it has no deadline.
     *
     * @param lateness how much later than usual a question may have come
     */
    List<String> faults(Observer plain, Duration lateness) {
        List<String> all = new ArrayList<>();
        faults.forEach((fault, time) -> all.add(after(time) + ", " + fault));

        if (trouble.gate() != null && gate != trouble.gate() && (variant.isPlain() || gate != Gate.State.WAITING)) {
            all.add("the gate has the state " + gate);
        }
        if (answers == 0) {
            all.add("never gets an answer with the agent");
        } else if (!variant.isPlain()) {
            all.addAll(records.differencesTo(plain.records, variant));
        } else if (happenedAt == null) {
            all.add("has not happened in the recording");
        } else if (rightAt == null) {
            all.add("in the end, " + String.join("; ", lastGrade.reasons()));
        } else {
            Instant start = Collections.max(List.of(happenedAt, variant.installedAt()));
            if (rightAt.isAfter(start.plus(trouble.within()).plus(lateness))) {
                all.add("is right only after "
                        + Duration.between(start, rightAt).toSeconds() + " s");
            }
        }
        return all.stream().map(each -> this + ": " + each).toList();
    }

    private Stream<PodEvent> events() {
        return variant.agent.events.stream().filter(event -> event.namespace().equals(trouble.name()));
    }

    private String after(Instant time) {
        return "after " + Duration.between(stagedAt, time).toSeconds() + " s";
    }

    @Override
    public String toString() {
        return trouble.name() + " (" + variant + ")";
    }

    /** Returns the last right answer, what the other sources said last, and the agent's first Event. */
    String text() {
        String events = events().map(event -> "Event " + event.reason() + ": " + event.message() + "\n")
                .findFirst()
                .orElse("");
        return "=== " + trouble.name() + "\n" + lastText.get().strip() + "\n" + agreement.summary() + ", metric: "
                + Agreement.distinct(agentAgreement.series().stream().map(OngoingProblem::id)) + "\n" + events + "\n";
    }
}
