package io.kubepods.diagnosis.problems;

import io.kubepods.model.kubelet.Resource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One thing that is wrong with a pod. Its title, evidence and suspicion are for people. Code decides by its id, its cause and its steps.
 *
 * @param id the stable name of its kind, as in docs/reference/problems.md
 * @param severity from 1 to 100; 0 for a note, which is only a hint
 * @param container null if it concerns the whole pod
 * @param containerId the instance that terminated; null for other problems
 * @param title a few words without the container's name and the time: "throttled by its CPU limit of 200m"
 * @param evidence sentences with the facts
 * @param quoted the sources of the {@link Quote}s in the evidence
 * @param suspicion a sentence with the likely cause; null if the facts prove the cause
 * @param steps the fix
 * @param fixedBy {@link #OWNER} or {@link #OPERATOR}
 * @param resource {@link #CPU} or {@link #MEMORY} if the container lacks it
 * @param chart the series of the container's history that shows the problem: {@link #MEMORY} or {@link #THROTTLED}
 * @param time when the container or pod terminated; null for a problem that lasts now
 * @param count the number of such terminations that are known, of which this is the last; 1 for other problems
 * @param before the problems just before the termination
 * @param history how long the problem has lasted, and what else alerts need
 * @param changed what a rollout has changed. Only the plugin sets this and the following components
 * @param log the lines of the container's log that hold the cause. They may have secrets
 * @param commands the shell commands that apply the fix
 * @param lookups commands that show more, and change nothing
 */
public record Problem(
        String id,
        int severity,
        @Nullable String container,
        @Nullable String containerId,
        String title,
        List<String> evidence,
        Set<String> quoted,
        @Nullable String suspicion,
        Cause cause,
        List<Step> steps,
        String fixedBy,
        @Nullable String resource,
        @Nullable String chart,
        @Nullable Instant time,
        int count,
        List<Problem> before,
        ProblemHistory history,
        List<String> changed,
        List<String> log,
        List<String> commands,
        List<String> lookups) {
    /** The person who can change the pod's spec or its program. */
    public static final String OWNER = "owner";

    /** The person who runs the node. */
    public static final String OPERATOR = "operator";

    /** The lowest severity of a warning. Problems below it have the level info. */
    public static final int WARNING = 20;

    public static final int CRITICAL = 70;

    /** The cap for a running container's problems. Only their cause or a recent termination is a worse warning. */
    public static final int WORST_WARNING = 65;

    public static final String CPU = "cpu";
    public static final String MEMORY = "memory";
    public static final String THROTTLED = "throttled";

    public static Builder titled(String title) {
        return new Builder().title(title);
    }

    public boolean isNote() {
        return severity == 0;
    }

    public boolean hasSuspicion() {
        return suspicion != null;
    }

    /** The sentences that say what to do. */
    public String fix() {
        return FixWords.of(steps);
    }

    /** The values that the fix changes first; empty if none is known. */
    public List<Edit> edits() {
        return findStep(Step.Change.class)
                .map(Step.Change::edits)
                .or(() -> findStep(Raise.class).map(Raise::edits))
                .orElse(List.of());
    }

    /** The step that asks for more of the resource that the container lacks. */
    public Optional<Raise> raise() {
        return isNote() || resource == null ? Optional.empty() : findStep(Raise.class);
    }

    /** Returns true if the fix has a {@link #raise}, and no other change, such as to an option of the runtime. */
    public boolean raisesFirst() {
        return raise().isPresent() && findStep(Step.Change.class).isEmpty();
    }

    /** The option of the runtime to set together with the {@link #raise}. */
    public Optional<Edit> addedOption() {
        return findStep(Step.AlsoSet.class).map(Step.AlsoSet::option);
    }

    public boolean hasAction() {
        return findStep(Step.Action.class).isPresent();
    }

    private <T extends Step> Optional<T> findStep(Class<T> type) {
        return steps.stream().filter(type::isInstance).map(type::cast).findFirst();
    }

    /** Returns a copy with this step instead of its {@link #raise}. */
    public Problem with(Raise raise) {
        return replaceRaise(raise);
    }

    /** Returns a copy that raises the pod's memory limit wherever this one raises the container's. */
    Problem withPodsMemoryLimit() {
        return toBuilder()
                .fix(steps.stream()
                        .map(each ->
                                each instanceof Raise raise && raise.setting().equals(Resource.MEMORY.limitName)
                                        ? raise.forPod()
                                        : each)
                        .toList())
                .build();
    }

    /** Replaces the {@link Raise} by these steps, and drops a runtime option meant for another limit. */
    Problem replaceRaise(Step... replacements) {
        // With a lower limit, an option that is a percentage would make the heap smaller.
        Optional<String> oldLimit =
                findStep(Raise.class).flatMap(Raise::ownEdit).map(Edit::to);
        boolean keepsOption = replacements[0] instanceof Raise next
                && (oldLimit.isEmpty() || oldLimit.equals(next.ownEdit().map(Edit::to)));
        return toBuilder()
                .fix(steps.stream()
                        .filter(each -> keepsOption || !(each instanceof Step.AlsoSet))
                        .flatMap(each -> each instanceof Raise ? Stream.of(replacements) : Stream.of(each))
                        .toList())
                .build();
    }

    /** True for a note about something that goes on, and cannot be judged yet. */
    public boolean isUnclearRisk() {
        return isNote() && suspicion != null && time == null;
    }

    public boolean has(Trait trait) {
        return Catalogue.has(id, trait);
    }

    /** True if both are the same verdict on the same termination, whatever their age and count. */
    public boolean isSameEnd(Problem other) {
        return id.equals(other.id)
                && Objects.equals(time, other.time)
                && Objects.equals(containerId, other.containerId);
    }

    public Builder toBuilder() {
        Builder copy = titled(title)
                .id(id)
                .severity(severity)
                .container(container, containerId)
                .suspicion(suspicion)
                .cause(cause)
                .fix(steps)
                .fixedBy(fixedBy)
                .lacks(resource)
                .chart(chart)
                .time(time)
                .count(count)
                .before(before)
                .history(history)
                .changed(changed)
                .log(log)
                .commands(commands)
                .lookups(lookups);
        return copy.evidenceOf(this);
    }

    public static final class Builder {
        private String id = "";
        private int severity;
        private @Nullable String container;
        private @Nullable String containerId;
        private String title = "";
        private final List<String> evidence = new ArrayList<>();
        private final Set<String> quoted = new HashSet<>();
        private @Nullable String suspicion;
        private Cause cause = Cause.UNKNOWN;
        private List<Step> steps = List.of();
        private String fixedBy = OWNER;
        private @Nullable String resource;
        private @Nullable String chart;
        private @Nullable Instant time;
        private int count = 1;
        private List<Problem> before = List.of();

        private ProblemHistory history = ProblemHistory.UNKNOWN;
        private List<String> changed = List.of();
        private List<String> log = List.of();
        private List<String> commands = List.of();
        private List<String> lookups = List.of();

        private Builder() {}

        public Builder id(String value) {
            id = value;
            return this;
        }

        /** Sets the severity, at most 100. It is rounded up, so that only 0 makes a note. */
        public Builder severity(double value) {
            severity = (int) Math.min(100, Math.ceil(value));
            return this;
        }

        public Builder container(@Nullable String name, @Nullable String instance) {
            container = name;
            containerId = instance;
            return this;
        }

        public Builder title(String value) {
            title = value;
            return this;
        }

        public Builder addToTitle(String words) {
            return title(title + words);
        }

        /** Replaces the title, and keeps the old one as evidence. The old title must begin with a verb. */
        public Builder moreExactTitle(String value) {
            return evidence("It " + title + ".").title(value);
        }

        /** Turns the suspicion into evidence. */
        public Builder proven() {
            return evidence(Objects.toString(suspicion, "")).suspicion(null);
        }

        public Builder withoutEvidence() {
            evidence.clear();
            quoted.clear();
            return this;
        }

        public Builder evidenceOf(Problem other) {
            evidence.addAll(other.evidence);
            quoted.addAll(other.quoted);
            return this;
        }

        public Builder cause(Cause value) {
            cause = value;
            return this;
        }

        /** Adds a sentence, unless it is empty. */
        public Builder evidence(String sentence) {
            if (!sentence.isEmpty()) {
                evidence.add(sentence);
            }
            return this;
        }

        public Builder evidence(Quote quote) {
            if (!quote.equals(Quote.NONE)) {
                quoted.add(quote.source());
            }
            return evidence(quote.sentence());
        }

        public Builder suspicion(@Nullable String value) {
            suspicion = value;
            return this;
        }

        public Builder fix(String value, Edit... values) {
            return fix(value, List.of(values));
        }

        /** Sets a fix of one step, with its edits. For the value of a request or limit, use a {@link Raise}. */
        public Builder fix(String text, List<Edit> values) {
            if (!values.isEmpty()) {
                return fix(new Step.Change(text, List.copyOf(values)));
            }
            return fix(text.isEmpty() ? List.of() : List.of(new Step.Advice(text)));
        }

        public Builder fix(Step step) {
            return fix(List.of(step));
        }

        /** Replaces the whole fix, like all methods of this name. */
        public Builder fix(List<Step> all) {
            steps = List.copyOf(all);
            return this;
        }

        public Builder firstStep(Step step) {
            return fix(Stream.concat(Stream.of(step), steps.stream()).toList());
        }

        /** Appends a step to the fix. */
        public Builder then(Step step) {
            return fix(Stream.concat(steps.stream(), Stream.of(step)).toList());
        }

        public Builder then(String advice) {
            return then(new Step.Advice(advice));
        }

        public Builder fixedBy(String value) {
            fixedBy = value;
            return this;
        }

        /** Sets the resource that the container lacks: {@link Problem#CPU} or {@link Problem#MEMORY}. */
        public Builder lacks(@Nullable String value) {
            resource = value;
            return this;
        }

        public Builder chart(@Nullable String value) {
            chart = value;
            return this;
        }

        public Builder time(@Nullable Instant value) {
            time = value;
            return this;
        }

        public Builder count(int value) {
            count = value;
            return this;
        }

        public Builder before(List<Problem> value) {
            before = List.copyOf(value);
            return this;
        }

        public Builder history(ProblemHistory value) {
            history = value;
            return this;
        }

        public Builder changed(List<String> value) {
            changed = List.copyOf(value);
            return this;
        }

        public Builder log(List<String> value) {
            log = List.copyOf(value);
            return this;
        }

        public Builder commands(List<String> value) {
            commands = List.copyOf(value);
            return this;
        }

        public Builder lookups(List<String> value) {
            lookups = List.copyOf(value);
            return this;
        }

        public Builder lookup(String command) {
            return lookups(Stream.concat(lookups.stream(), Stream.of(command))
                    .distinct()
                    .toList());
        }

        public Problem build() {
            return new Problem(
                    id,
                    severity,
                    container,
                    containerId,
                    title,
                    List.copyOf(evidence),
                    Set.copyOf(quoted),
                    suspicion,
                    cause,
                    steps,
                    fixedBy,
                    resource,
                    chart,
                    time,
                    count,
                    before,
                    history,
                    changed,
                    log,
                    commands,
                    lookups);
        }
    }
}
