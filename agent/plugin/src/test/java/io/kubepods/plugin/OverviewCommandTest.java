package io.kubepods.plugin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** {@code explain} for a namespace, a Service and a node, through the command line. */
class OverviewCommandTest {
    private static final String SERVER =
            "containers: [{name: app, ports: [{name: http, containerPort: 8080}], readinessProbe: {httpGet: {port: http}}}]";
    private static final String READY = "conditions: [{type: Ready, status: 'True'}]";

    private final Instant endedAt = Instant.now().minusSeconds(30);
    private SimulatedCluster cluster;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        cluster = new SimulatedCluster(directory);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private ObjectNode addPod(String name, String status) {
        return cluster.addPod(name.replaceFirst("-\\d+$", ""), name, "oak", SERVER)
                .set("status", YAMLMapper.shared().readTree("{phase: Running, " + status + "}"));
    }

    private String crashed(String exit) {
        return "containerStatuses: [{name: app, restartCount: 3, containerID: 'c://a', state: {terminated: {containerID: 'c://a', %s, startedAt: '%s', finishedAt: '%<s'}}}]"
                .formatted(exit, endedAt);
    }

    private void addService(String name, String spec) {
        cluster.add("{kind: Service, metadata: {namespace: shop, name: %s}, spec: {%s}}".formatted(name, spec));
    }

    private List<String> causes() {
        return cluster.run("explain --no-agents -o json")
                .exits(0)
                .json()
                .path("causes")
                .valueStream()
                .map(each -> each.at("/subject/name").asString()
                        + each.path("affected").findValuesAsString("name"))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            search | selector: {app: search}, ports: [{port: 80, targetPort: http}]    | No problem found
            search | selector: {app: search}, ports: [{port: 8080}, {port: 9090}]      | No problem found
            search | selector: {app: search}, ports: [{port: 1}], clusterIP: None      | No problem found
            search | selector: {app: other}, type: ExternalName                        | No problem found
            search | ports: [{port: 80}]                                               | No problem found
            search | selector: {app: idle}, ports: [{port: 8080}]                      | No problem found
            old    | selector: {app: old}, ports: [{port: 8080}]                       | No problem found
            next   | selector: {app: search2}, ports: [{port: 8080}]                   | No problem found
            metrics | selector: {app: search}, ports: [{port: 8443}]                   | No problem found
            api    | selector: {name: search}, ports: [{port: 8080}]                   | no label name
            api    | selector: {app: serach}, ports: [{port: 8080}]                    | have app=search
            search | selector: {app: search, env: prod}                                | selects no pod
            search | selector: {app: search}, ports: [{port: 80}]                      | probably has the wrong targetPort 80
            search | selector: {app: search}, ports: [{port: 80, targetPort: web}]     | search has the wrong targetPort web
            search | selector: {app: search}, ports: [{port: 8080, protocol: UDP}]     | has the protocol UDP
            search | selector: {app: search}, ports: [{port: 80, targetPort: http, protocol: SCTP}] | port http has TCP
            """)
    void aServiceIsComparedWithItsPods(String name, String spec, String words) {
        addPod("search-0", READY);
        cluster.add(
                "{kind: Deployment, metadata: {namespace: shop, name: idle}, spec: {replicas: 0, template: {metadata: {labels: {app: idle}}}}}");
        addService(name, spec);
        for (String what : List.of("-A", "svc/" + name)) {
            assertEquals(
                    words.startsWith("No problem"),
                    cluster.run("explain --no-agents " + what)
                            .exits(0)
                            .has(words)
                            .out()
                            .contains("Not covered"));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            *:80                | No problem found
            *:8080              | search has the wrong targetPort 80
            127.0.0.1:80        | cannot reach port 80, which is open only inside its pods
            127.0.0.1:80 *:8080 | cannot reach port 80
            127.0.0.1:80 *:4143 | No problem found
            """)
    void theSocketsProveAPort(String listening, String words) throws IOException {
        addPod("search-0", READY);
        addService("search", "selector: {app: search}, ports: [{port: 80}]");
        cluster.addAgent(
                "oak",
                Map.of(
                        "/api/v1/node",
                        "{time: '" + endedAt + "', memory: {}}",
                        "/api/v1/explain",
                        "{time: '" + endedAt
                                + "', namespace: shop, pod: search-0, uid: u, resize: none, qos: {}, listening: ['"
                                + listening.replace(" ", "', '") + "']}"));
        cluster.run("explain").exits(0).has(words);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aServiceMayPublishUnreadyPods(boolean publishes) {
        addPod("front-0", crashed("exitCode: 1"));
        addPod("cache-0", "containerStatuses: [{name: app, ready: false, state: {running: {}}}]");
        addService("cache", "selector: {app: cache}, publishNotReadyAddresses: " + publishes);
        cluster.logs = _ -> endedAt + " FATAL cannot connect to cache\n";

        assertEquals(
                !publishes,
                cluster.run("explain front --no-agents").exits(0).out().contains("It needs the Service cache"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            annotations: {meta.helm.sh/release-name: shop}            | Helm 4 then needs --force-conflicts for later upgrades and rollbacks.
            OWNER, labels: {argocd.argoproj.io/instance: shop}        | Make this change in the Cache main, which controls the workload. That object probably comes from the Argo CD application shop
            OWNER, annotations: {meta.helm.sh/release-name: platform} | That object probably comes from the Helm release platform
            OWNER, annotations: {meta.helm.sh/release-name: main}     | If Helm or a GitOps tool manages that object
            """)
    void eachEntryHasItsWholeFix(String metadata, String words) {
        String spec = "containers: [{name: app, resources: {limits: {memory: 64Mi}}}]";
        for (int i = 0; i < 10; i++) {
            cluster.addPod("app" + i, "app" + i + "-0", "oak", spec)
                    .set(
                            "status",
                            YAMLMapper.shared()
                                    .readTree("{phase: Running, " + crashed("exitCode: 137, reason: OOMKilled") + "}"));
            cluster.add(
                    "{kind: Deployment, metadata: {namespace: shop, name: app%d, %s}, spec: {template: {spec: {%s}}}}"
                            .formatted(
                                    i,
                                    metadata.replace(
                                            "OWNER", "ownerReferences: [{kind: Cache, name: main, controller: true}]"),
                                    spec));
        }

        String text = cluster.run("explain --no-agents").exits(0).out().replaceAll("\\s+", " ");

        assertEquals(10, text.split(Pattern.quote(words), -1).length - 1, text);
    }

    @ParameterizedTest
    @CsvSource({
        "cannot connect to cache:6379, true",
        "dial tcp 10.96.0.7:6379, true",
        "lookup cache.shop.svc.cluster.local, true",
        "dial tcp 10.96.0.70:6379, false",
        "cannot connect to cache.example.com, false",
        "CACHE=cache:6379, false",
        "cannot connect to cache: dial a.example.com:6379, false",
        "getaddrinfo ENOTFOUND cache-0.cache.shop.svc, true"
    })
    @Tag("long")
    void aLogLeadsToAServiceWithoutReadyPods(String line, boolean follows) {
        addPod("front-0", crashed("exitCode: 1"));
        addPod("cache-0", crashed("exitCode: 137, reason: OOMKilled"));
        addService("cache", "selector: {app: cache}, clusterIP: 10.96.0.7");
        cluster.logs = _ -> endedAt + " FATAL " + line + "\n";
        assertEquals(follows ? List.of("cache[front]") : List.of("cache[]", "front[]"), causes());
        assertEquals(
                follows, cluster.run("explain front --no-agents").out().matches("(?s).*OOM-killed.*exit code 1 .*"));
        cluster.forbidden = ".*/services";
        cluster.run("explain --no-agents").exits(0).has("Not checked: Services \\(you may not list");
    }

    @Test
    void aDeadNodeIsOneEntry() {
        IntStream.range(0, 20).forEach(i -> addPod("app" + i % 2 + "-" + i, READY.replace("True", "False")));
        cluster.add("{kind: Node, metadata: {name: oak}, status: {conditions: [{type: Ready, status: Unknown}]}}");
        assertEquals(List.of("oak[app0, app1]"), causes());
        cluster.run("explain node/oak --no-agents")
                .exits(0)
                .has("Node oak: NotReady")
                .has("1 cause of trouble among 20 pods");
        cluster.run("explain node/elm --no-agents").exits(1).has("no node elm");
    }

    @Test
    void aQuotaIsOneEntryAndAnOutageComesFirst() {
        addPod("api-0", READY);
        addPod("api-1", crashed("exitCode: 137, reason: OOMKilled"));
        for (String name : List.of("b", "c")) {
            cluster.add(
                    "{kind: Deployment, metadata: {namespace: shop, name: %s}, status: {conditions: [{type: ReplicaFailure, status: 'True', reason: FailedCreate, message: 'exceeded quota: team, requested: pods=1'}]}}"
                            .formatted(name));
        }
        addPod("web-0", crashed("exitCode: 1"));
        assertEquals(List.of("team[b, c]", "web[]", "api[]"), causes());
    }

    @ParameterizedTest
    @ValueSource(strings = {"node", "svc"})
    void aNamespaceKeepsItsName(String namespace) {
        addPod("oak", READY).withObject("/metadata").put("namespace", namespace);
        cluster.add("{kind: Node, metadata: {name: oak}}");
        addService("oak", "");
        cluster.run("explain --no-agents " + namespace + "/oak").exits(0).has("^Pod " + namespace + "/oak");
    }

    @Test
    void aTerminalGetsColourAndShortLists() {
        IntStream.range(0, 20).forEach(i -> addPod("long".repeat(20) + "-" + i, crashed("exitCode: 1")));
        cluster.run("explain --no-agents", true).has("\033\\[1;31mdeploy/long");
        cluster.environment.put("NO_COLOR", "1");
        assertFalse(cluster.run("explain --no-agents", true).out().contains("\033"));
        assertTrue(cluster.run("top --once --no-agents", true)
                .has("failed")
                .out()
                .lines()
                .allMatch(line -> line.length() <= 100));
        assertEquals(
                1,
                cluster.run("incidents --no-agents")
                        .has("20 times")
                        .out()
                        .lines()
                        .filter(line -> line.startsWith("Pod "))
                        .count());
    }

    @Test
    void aNeededWorkloadWithoutPodsIsNotCalledHealthy() {
        addPod("front-0", crashed("exitCode: 1"));
        cluster.add(
                "{kind: Deployment, metadata: {namespace: shop, name: db}, spec: {replicas: 0, template: {metadata: {labels: {app: db}}}}}");
        addService("db", "selector: {app: db}");
        cluster.logs = _ -> endedAt + " FATAL cannot connect to db\n";
        for (String command : List.of("explain", "explain front")) {
            assertFalse(cluster.run(command + " --no-agents")
                    .has("Deployment db has no pods")
                    .out()
                    .contains("No problem"));
        }
    }

    @Test
    void thePodsOfANeededServiceHaveTheirEvents() {
        addPod("front-0", crashed("exitCode: 1"));
        addPod("cache-0", crashed("exitCode: 1"));
        addService("cache", "selector: {app: cache}");
        cluster.add(
                "{kind: Event, metadata: {namespace: shop}, involvedObject: {kind: Pod, name: cache-0, uid: u}, type: Warning, reason: DNSConfigForming}");
        cluster.logs = _ -> endedAt + " FATAL cannot connect to cache\n";
        cluster.run("explain deploy/front --no-agents").has("DNSConfigForming");
    }
}
