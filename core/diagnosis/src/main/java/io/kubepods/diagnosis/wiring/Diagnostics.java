package io.kubepods.diagnosis.wiring;

import io.kubepods.diagnosis.alert.OpenAlerts;
import io.kubepods.diagnosis.needs.AdviceSettings;
import io.kubepods.diagnosis.problems.Blame;
import io.kubepods.diagnosis.readers.ContainerDiagnostics;
import io.kubepods.diagnosis.readers.DiagnosisReaders;
import io.kubepods.diagnosis.sizing.Advisor;
import io.kubepods.diagnosis.tracking.DiagnosisInputs;
import io.kubepods.diagnosis.tracking.Forecaster;
import io.kubepods.diagnosis.tracking.NodeDiagnosis;
import io.kubepods.diagnosis.tracking.ProblemTracker;
import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupSample;
import io.kubepods.measure.Failures;
import io.kubepods.measure.Thresholds;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.node.PodState;
import io.kubepods.measure.readers.Extra;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.sampler.NodeSampler;
import io.kubepods.sampler.SamplerListener;
import io.kubepods.sampler.SamplerView;
import io.kubepods.termination.BeforeTermination;
import io.kubepods.termination.Termination;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates the advice, the problems and the alerts for one sampler, and keeps them up to date. The sampler works without them, and goes on if they
 * fail. They are used under the sampler's lock.
 */
public final class Diagnostics implements SamplerListener {
    final SamplerView node;
    final Advisor advisor;
    final ProblemTracker problems;
    final OpenAlerts alerts;
    final AlertUpdates alertUpdates;
    Supplier<List<String>> impairments = List::of;

    private final NodeSampler sampler;
    private final Failures failures;
    private final DiagnosisInputs inputs;
    private final DiagnosisReaders readers;
    private final InvalidAnnotationLog annotations = new InvalidAnnotationLog();

    /** The readers' part of a tick. It is a field, so that a tick allocates no lambda. */
    private final Runnable tickReaders = this::tickReaders;

    private long tickTime;
    private long clockStepsMillis;

    private Diagnostics(NodeSampler sampler) {
        this.sampler = sampler;
        node = sampler.view();
        failures = node.failures();
        readers = new DiagnosisReaders(node);
        advisor = new Advisor(
                node.model(),
                node.pods(),
                node.cgroups(),
                readers.finder(),
                node.terminations().log(),
                this::thresholdsOf,
                Blame::acceptsThrottling);
        inputs = new DiagnosisInputs(
                node.model(),
                readers.measurer(),
                advisor,
                node.pods()::find,
                this::thresholdsOf,
                bug -> failures.add(bug.cause()));
        problems = new ProblemTracker(node.pods()::find, pod -> {
            node.scrapes().readForChecks(pod);
            readers.readForChecks(pod);
        });
        alerts = new OpenAlerts(node.pods());
        alertUpdates = new AlertUpdates(node, readers.cpuUsers(), advisor, problems, alerts);
    }

    /** Creates the diagnosis as the sampler's listener. Call this, and make all settings, before the first tick. */
    public static Diagnostics attachTo(NodeSampler sampler) {
        Diagnostics diagnostics = new Diagnostics(sampler);
        sampler.settings().useListener(diagnostics);
        return diagnostics;
    }

    /** Sets margins and minimums. The use of cache is unknown if the kernel's active list does not show it. */
    public void adviseWith(AdviceSettings advice, boolean isCacheUseKnown) {
        advisor.configure(advice, isCacheUseKnown);
    }

    /** Sets the source of what keeps the agent from its work now. Each scrape asks it, under the sampler's lock. */
    public void alertOnImpairments(Supplier<List<String>> current) {
        impairments = current;
    }

    private Thresholds thresholdsOf(@Nullable Pod pod) {
        return node.model().thresholds().of(pod);
    }

    @Override
    public void afterAdding(Cgroup cgroup, @Nullable ContainerState container, long now) {
        readers.add(cgroup, container == null ? null : ContainerDiagnostics.of(container), now);
    }

    @Override
    public long samplePeriods() {
        return readers.samplePeriods();
    }

    @Override
    public void afterMemoryRead(
            ContainerState container, Files files, CgroupSample sample, long workingSet, long cache, long now) {
        readers.addMemory(ContainerDiagnostics.of(container), files, sample, workingSet, cache, now);
    }

    @Override
    public BeforeTermination beforeEnd(ContainerState container, long now) {
        return readers.measurer().beforeEnd(ContainerDiagnostics.of(container), now);
    }

    @Override
    public void afterTick(long now) {
        tickTime = now;
        failures.guard(tickReaders); // alerts must follow the clock also if a reader fails
        long stepsMillis = node.terminations().clockStepsMillis();
        if (stepsMillis != clockStepsMillis) {
            alerts.moveBy(Duration.ofMillis(stepsMillis - clockStepsMillis));
            problems.invalidateAll();
            clockStepsMillis = stepsMillis;
        }
        advisor.tick(node.nanos().getAsLong());
    }

    private void tickReaders() {
        readers.tick(tickTime);
    }

    @Override
    public void afterSample(Set<Extra> due, boolean isNew, long now) {
        failures.guard(() -> readers.readForSample(due, isNew, now));
        failures.guard(() -> Forecaster.update(node.model(), node.terminations().log()));
        failures.guard(() -> advisor.update(now));
    }

    @Override
    public void afterPodsChanged(List<PodState> pods) {
        advisor.changed(pods);
        annotations.check(pods);
    }

    @Override
    public void beforeRemoval(Cgroup cgroup, long now) {
        failures.guard(() -> readers.remove(cgroup, now));
        failures.guard(() -> advisor.removed(cgroup, now));
    }

    /** Returns a new diagnosis of the current sample. Call within {@link NodeSampler#sample}. */
    public NodeDiagnosis diagnosis() {
        return new NodeDiagnosis(inputs, alertUpdates.blames(), terminations(), alerts::statuses, sampler.now());
    }

    /** Returns all recorded terminations with their times on the current clock, the newest first. */
    List<Termination> terminations() {
        return node.terminations().log().all().stream()
                .map(Termination::onCurrentClock)
                .toList();
    }

    public NodeSampler sampler() {
        return sampler;
    }

    public Reports reports() {
        return new Reports(this);
    }

    public DiagnosisReaders readers() {
        return readers;
    }

    public Advisor advisor() {
        return advisor;
    }

    public Failures failures() {
        return failures;
    }

    public long droppedProblems() {
        synchronized (sampler) {
            return problems.dropped();
        }
    }

    public long droppedAlerts() {
        synchronized (sampler) {
            return alerts.dropped();
        }
    }
}
