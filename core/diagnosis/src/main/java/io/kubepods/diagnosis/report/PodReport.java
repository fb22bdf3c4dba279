package io.kubepods.diagnosis.report;

import io.kubepods.diagnosis.problems.Diagnosis;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.measure.audit.Audit;
import io.kubepods.measure.audit.EnforcedFile;
import io.kubepods.measure.audit.Finding;
import io.kubepods.measure.history.Timeline;
import io.kubepods.measure.throttling.Delay;
import io.kubepods.model.Code;
import io.kubepods.model.kubelet.Resize;
import io.kubepods.oom.incident.OomCause;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One pod: what holds it back, its spec compared with the kernel's files, and recommended resources.
 *
 * @param onlyContainer the one container that the report is about; null if it is about the whole pod
 * @param problems the worst first. {@link Diagnosis} also describes {@code notes} and {@code notChecked}
 * @param evictionRanks the number of pods that have a rank
 * @param refused the messages of the pod's source about invalid quantities
 * @param ooms the last three, newest first
 * @param restarts the containers that were restarted or have no cgroup
 * @param terminations newest first, with those of earlier pods of the same name
 * @param history the recent measurements of the running containers, and then those before the terminations
 * @param droppedUntil the pod's last abnormal termination may be missing: records up to this time were dropped
 * @param listening the pod's TCP addresses, such as *:8080; empty if they are not known
 * @param alerts the open ones, and then the reason for each warning that has none
 */
public record PodReport(
        String namespace,
        String pod,
        String uid,
        Instant time,
        @Nullable String onlyContainer,
        List<Problem> problems,
        List<Problem> notes,
        List<String> notChecked,
        Code<Resize> resize,
        Qos qos,
        @Nullable Integer evictionRank,
        @Nullable Long evictionRanks,
        List<String> refused,
        List<Oom> ooms,
        List<FileCheck> files,
        List<Container> containers,
        @Nullable String specUnknown,
        List<Restarts> restarts,
        @Nullable Long unattributedMemoryBytes,
        List<Recommended> recommended,
        List<TerminationReport.Entry> terminations,
        List<Timeline> history,
        @Nullable Instant droppedUntil,
        List<String> listening,
        List<AlertReport> alerts)
        implements PodName {
    /** The QoS class by the spec, by the pod's status and by its cgroup's directory, as the API spells it. */
    public record Qos(
            @Nullable String computed,
            @Nullable String why,
            @Nullable String status,
            @Nullable String directory) {}

    public record Oom(Instant time, Code<OomCause> cause, String sentence) {}

    /**
     * A kernel file compared with the spec. {@code kernel} is the file's content. {@code bypassed} is true for a file
     * of a pod whose containers run outside its cgroup, and otherwise null.
     */
    public record FileCheck(
            Code<EnforcedFile> file,
            @Nullable String asked,
            @Nullable String expected,
            @Nullable String kernel,
            Code<Audit.Verdict> verdict,
            @Nullable Boolean bypassed) {}

    /**
     * One container. {@code oomRanks} is the number of containers that have a rank. The delays are the longest of each
     * minute in seconds, as in {@link Delay#minutes}.
     */
    public record Container(
            String container,
            List<FileCheck> files,
            @Nullable String oomScoreAdj,
            @Nullable Integer oomRank,
            @Nullable Long oomRanks,
            List<Found> findings,
            List<Double> throttleDelays,
            List<Double> contentionDelays) {}

    public record Found(Code<Finding> finding, String sentence) {}

    /**
     * A container's restarts. {@code running} is false if the container should run and does not, true if it runs in a
     * sandbox without a cgroup of its own, and otherwise null.
     */
    public record Restarts(
            String container, int restarts, @Nullable Boolean running) {}

    /**
     * The recommended requests and limits of one container.
     *
     * @param observedMinutes null if the values are from an OOM kill or from a fix, before the container could be observed
     * @param podSettings the pod's own resources that must rise with them
     */
    public record Recommended(
            String container,
            @Nullable Integer observedMinutes,
            List<AdviceReport.Setting> settings,
            List<AdviceReport.Setting> podSettings,
            List<String> notes) {}

    /** True if the pod has no cgroup on this node, so that only its terminations are known. */
    public boolean hasEnded() {
        return containers.isEmpty() && qos.directory == null && !terminations.isEmpty();
    }

    /** True if its containers run, but the agent cannot measure them. */
    public boolean runsInSandbox() {
        return restarts.stream().anyMatch(each -> Boolean.TRUE.equals(each.running));
    }

    public PodReport withRecommended(List<Recommended> value) {
        return new PodReport(
                namespace,
                pod,
                uid,
                time,
                onlyContainer,
                problems,
                notes,
                notChecked,
                resize,
                qos,
                evictionRank,
                evictionRanks,
                refused,
                ooms,
                files,
                containers,
                specUnknown,
                restarts,
                unattributedMemoryBytes,
                value,
                terminations,
                history,
                droppedUntil,
                listening,
                alerts);
    }

    public PodReport {
        Objects.requireNonNull(time);
        Objects.requireNonNull(qos);
    }

    public static Builder builder(String namespace, String pod, String uid, Instant time) {
        return new Builder(namespace, pod, uid, time);
    }

    public static final class Builder {
        private final String namespace;
        private final String pod;
        private final String uid;
        private final Instant time;
        private @Nullable String onlyContainer;
        private List<Problem> problems = List.of();
        private List<Problem> notes = List.of();
        private List<String> listening = List.of();
        private List<AlertReport> alerts = List.of();
        private List<String> notChecked = List.of();
        private Code<Resize> resize = Code.of(Resize.NONE);
        private Qos qos = new Qos(null, null, null, null);
        private @Nullable Integer evictionRank;
        private @Nullable Long evictionRanks;
        private List<String> refused = List.of();
        private List<Oom> ooms = List.of();
        private List<FileCheck> files = List.of();
        private List<Container> containers = List.of();
        private @Nullable String specUnknown;
        private List<Restarts> restarts = List.of();
        private @Nullable Long unattributedMemoryBytes;
        private List<Recommended> recommended = List.of();
        private List<TerminationReport.Entry> terminations = List.of();
        private List<Timeline> history = List.of();
        private @Nullable Instant droppedUntil;

        private Builder(String namespace, String pod, String uid, Instant time) {
            this.namespace = namespace;
            this.pod = pod;
            this.uid = uid;
            this.time = time;
        }

        public Builder onlyContainer(@Nullable String name) {
            onlyContainer = name;
            return this;
        }

        public Builder verdict(List<Problem> problems, List<Problem> notes, List<String> notChecked) {
            this.problems = problems;
            this.notes = notes;
            this.notChecked = notChecked;
            return this;
        }

        public Builder spec(Code<Resize> resize, Qos qos, List<String> refused, @Nullable String specUnknown) {
            this.resize = resize;
            this.qos = qos;
            this.refused = refused;
            this.specUnknown = specUnknown;
            return this;
        }

        public Builder rank(@Nullable Integer evictionRank, @Nullable Long evictionRanks) {
            this.evictionRank = evictionRank;
            this.evictionRanks = evictionRanks;
            return this;
        }

        public Builder ooms(List<Oom> ooms) {
            this.ooms = ooms;
            return this;
        }

        public Builder kernel(List<FileCheck> files, List<Container> containers) {
            this.files = files;
            this.containers = containers;
            return this;
        }

        public Builder restarts(List<Restarts> value) {
            restarts = value;
            return this;
        }

        public Builder unattributed(@Nullable Long unattributedMemoryBytes) {
            this.unattributedMemoryBytes = unattributedMemoryBytes;
            return this;
        }

        public Builder recommended(List<Recommended> value) {
            recommended = value;
            return this;
        }

        public Builder past(
                List<TerminationReport.Entry> terminations, List<Timeline> history, @Nullable Instant droppedUntil) {
            this.terminations = terminations;
            this.history = history;
            this.droppedUntil = droppedUntil;
            return this;
        }

        public Builder listening(List<String> addresses) {
            listening = addresses;
            return this;
        }

        public Builder alerts(List<AlertReport> value) {
            alerts = value;
            return this;
        }

        public PodReport build() {
            return new PodReport(
                    namespace,
                    pod,
                    uid,
                    time,
                    onlyContainer,
                    problems,
                    notes,
                    notChecked,
                    resize,
                    qos,
                    evictionRank,
                    evictionRanks,
                    refused,
                    ooms,
                    files,
                    containers,
                    specUnknown,
                    restarts,
                    unattributedMemoryBytes,
                    recommended,
                    terminations,
                    history,
                    droppedUntil,
                    listening,
                    alerts);
        }
    }
}
