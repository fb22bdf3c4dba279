package io.kubepods.agent.alert;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.agent.kubernetes.pods.ApiPods;
import io.kubepods.measure.Clients;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # kind      | annotation      | container                                   | clients
            StatefulSet | other           | name: c                                     | POSSIBLE
            StatefulSet | other           | name: c, ports: [{}]                        | LIKELY
            StatefulSet | other           | name: c, readinessProbe: {}                 | LIKELY
            StatefulSet | delay-threshold | name: c                                     | LIKELY
            DaemonSet   | other           | name: c                                     | LIKELY
            Job         | other           | name: c                                     | NONE
            Job         | other           | name: c, ports: [{}]                        | NONE
            Job         | other           | name: c, ports: [{}], readinessProbe: {}    | LIKELY
            Job         | other           | name: istio-proxy, ports: [{}], readinessProbe: {} | NONE
            Job         | delay-threshold | name: c                                     | LIKELY
            """)
    void signsOfAClient(String kind, String annotation, String container, Clients expected) {
        boolean isJob = kind.equals("Job");
        String pod = """
                {metadata: {namespace: shop, name: p, uid: u, annotations: {kubepods-exporter/%s: 1s},
                   ownerReferences: [{apiVersion: %s/v1, kind: %s, name: w, controller: true}]},
                 spec: {restartPolicy: %s, containers: [{%s}]}}""".formatted(annotation, isJob ? "batch" : "apps", kind, isJob ? "Never" : "Always", container);

        assertEquals(expected, Clients.of(ApiPods.read(pod)));
    }
}
