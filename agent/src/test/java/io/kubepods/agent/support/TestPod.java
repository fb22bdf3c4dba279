package io.kubepods.agent.support;

import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;

import io.kubepods.PlainNode;
import io.kubepods.agent.kubernetes.pods.ApiPods;
import io.kubepods.model.kubelet.Pod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import tools.jackson.databind.json.JsonMapper;

/** A pod on an {@link AlertNode}. Its container main has limits of 200m and 256Mi, and the methods about a container mean that one. */
public final class TestPod {
    public final String namespace;
    public final String name;
    public final List<TestContainer> containers = new ArrayList<>();
    public final TestContainer main;
    final int number;
    boolean keepsOldLimits;
    SpecForm form = SpecForm.PLAIN;

    private final AlertNode host;
    private String kind;
    private final Instant createdAt;
    private final Map<String, String> annotations = new TreeMap<>();
    private int generation = 1;
    private final boolean isJob;
    private String phase;
    private String labels = "";

    TestPod(AlertNode host, String namespace, String name, String kind) {
        this.host = host;
        this.namespace = namespace;
        this.name = name;
        this.kind = kind;
        isJob = kind.endsWith("Job") || kind.isEmpty();
        number = host.nextId();
        createdAt = host.node.clock.instant();
        phase = "phase: Pending, conditions: [{type: Ready, status: 'False', lastTransitionTime: '" + createdAt + "'}]";
        main = new TestContainer(host, this, "main", 200, 256);
        containers.add(main);
    }

    /** Sets the limits of a pod that has not started yet. */
    public TestPod withLimits(int cpuMillis, int mebibytes) {
        main.setLimits(cpuMillis, mebibytes);
        main.requestMillis = Math.min(cpuMillis, 50);
        return this;
    }

    /** Call after {@link #withLimits}, before the pod starts. */
    public TestPod withRequests(int cpuMillis, int mebibytes) {
        main.requestMillis = cpuMillis;
        main.requestMebibytes = mebibytes;
        return this;
    }

    /** Sets how the spec of a pod with one container is written. Call before it starts. */
    public TestPod writtenAs(SpecForm value) {
        form = value;
        return this;
    }

    /** Lets the readiness probe of a pod that has not started yet always fail. */
    public TestPod neverReady() {
        main.isReady = false;
        return this;
    }

    /** Sets the only environment variable of a pod that has not started yet. */
    public TestPod withVariable(String variable, String value) {
        main.variables = "{name: %s, value: '%s'}".formatted(variable, value);
        return this;
    }

    public TestPod withMemoryLimitIn(String variable) {
        main.variables = "{name: " + variable + ", valueFrom: {resourceFieldRef: {resource: limits.memory}}}";
        return this;
    }

    /** Sets the label team of a pod that has not started yet. */
    public TestPod withTeam(String team) {
        labels = "team: " + team;
        return this;
    }

    /** Adds the container proxy, with limits of 100m and 60Mi. */
    TestPod withSidecar() {
        containers.add(new TestContainer(host, this, "proxy", 100, 60));
        return this;
    }

    public TestContainer sidecar() {
        return containers.get(1);
    }

    /** Its containers look as if they had been running for an hour. */
    public TestPod start() {
        return start(createdAt.minusSeconds(3_600));
    }

    public TestPod startNow() {
        return start(createdAt);
    }

    private TestPod start(Instant time) {
        host.running.add(this);
        phase = main.isReady ? "phase: Running" : phase.replace("Pending", "Running");
        containers.forEach(each -> each.start(time));
        return show();
    }

    /** Replaces it by a pod of the same name, as a StatefulSet does. A limit of 0 is none. */
    public TestPod replace(int cpuMillis, int mebibytes) {
        delete();
        TestPod next = new TestPod(host, namespace, name, kind);
        next.annotations.putAll(annotations);
        if (containers.size() > 1) {
            next.withSidecar()
                    .sidecar()
                    .setLimits(sidecar().cpuMillis(), sidecar().mebibytes());
        }
        next.main.requestMillis = main.requestMillis;
        next.main.hasPort = main.hasPort;
        next.main.setLimits(cpuMillis, mebibytes);
        return next.start(next.createdAt);
    }

    public void use(long mebibytes) {
        main.use(mebibytes);
    }

    public void resize(int cpuMillis, int mebibytes) {
        main.resize(cpuMillis, mebibytes);
    }

    /** The kubelet has no room for a new spec, and keeps the values in the status. */
    public void deferResize() {
        phase += ", conditions: [{type: PodResizePending, status: 'True', reason: Deferred}]";
        resized();
    }

    public void throttle(int periods) {
        main.throttle(periods);
    }

    public TestPod killProcess() {
        main.killProcess();
        return this;
    }

    public void oomKill() {
        main.oomKill();
    }

    public void restart(int code, String reason) {
        main.restart(code, reason);
    }

    public TestPod withPort() {
        main.hasPort = true;
        return show();
    }

    public TestPod withExecProbe() {
        main.probe = "livenessProbe: {exec: {command: [check]}},";
        return show();
    }

    public void addLivenessProbe() {
        main.probe = "livenessProbe: {},";
        show();
    }

    /** Removes its owner, as kubectl delete --cascade=orphan does. */
    public void orphan() {
        kind = "";
        show();
    }

    public void accept(String problems) {
        annotate("kubepods-exporter/accept", problems);
    }

    public void annotate(String key, String value) {
        annotations.put(key, value);
        show();
    }

    /** Ends the containers and the pod. */
    public void fail(int code, String reason) {
        end("phase: Failed", code, reason);
    }

    public void succeed() {
        end("phase: Succeeded", 0, "Completed");
    }

    public void evict() {
        evictFor("memory");
    }

    public void evictFor(String resource) {
        end("phase: Failed, reason: Evicted, message: 'The node was low on resource: " + resource + ".'", 137, "Error");
    }

    private void end(String lastPhase, int code, String reason) {
        host.running.remove(this);
        host.node.remove(podPath(number));
        phase = lastPhase;
        containers.forEach(each -> each.end(code, reason));
        show();
    }

    public void delete() {
        if (host.running.remove(this)) {
            host.node.remove(podPath(number));
        }
        host.remove(read("deletionTimestamp: '" + host.node.clock.instant() + "',"));
    }

    /** Writes memory.events for the main container of a running pod, and for the cgroups above it. */
    public TestPod withEventFiles() {
        PlainNode.upwards(main.path()).forEach(host.node::writeEvents);
        return this;
    }

    /** Deletes it from the API, but leaves its cgroups. */
    public void deleteByForce() {
        host.running.remove(this);
        delete();
    }

    void work() {
        containers.forEach(TestContainer::work);
    }

    void resized() {
        generation++;
        show();
    }

    /** The pod's cgroup has the sum of its containers' limits, or 0 if one has none. */
    int limit(ToIntFunction<TestContainer> ofContainer) {
        return containers.stream().mapToInt(ofContainer).allMatch(each -> each > 0)
                ? containers.stream().mapToInt(ofContainer).sum()
                : 0;
    }

    TestPod show() {
        host.put(read(""));
        return this;
    }

    private Pod read(String metadata) {

        return ApiPods.read("""
                {metadata: {namespace: %s, name: %s, uid: %s, %s generation: %d, annotations: %s, labels: {%s},
                   ownerReferences: [{apiVersion: %s/v1, kind: '%s', name: %s, controller: true}]},
                 spec: {restartPolicy: %s, %s containers: %s},
                 status: {%s, startTime: '%s', containerStatuses: %s}}""".formatted(
                        namespace,
                        name,
                        uid(number),
                        metadata,
                        generation,
                        JsonMapper.shared().writeValueAsString(annotations),
                        labels,
                        isJob ? "batch" : "apps",
                        kind,
                        name.replaceFirst("-\\w+$", ""),
                        isJob ? "Never" : "Always",
                        form == SpecForm.POD_LEVEL ? main.amounts() + "," : "",
                        containers.stream().map(TestContainer::spec).toList(),
                        phase,
                        createdAt,
                        containers.stream().map(TestContainer::status).toList()));
    }
}
