package io.kubepods.measure.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.PodText;
import io.kubepods.model.kubelet.QosClass;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Problems in specs. Usually harmless ones are not reported. */
class SpecFindingsTest {
    /** Returns the findings by container: "app cpu_limit_below_10m, proxy …". */
    private static String found(PodSpec pod) {
        return pod.allContainers()
                .flatMap(container -> SpecFindings.of(pod, container).stream()
                        .map(finding -> container.name() + " " + finding.label()))
                .collect(Collectors.joining(", "));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "app cpu=5m/5m                          | app cpu_limit_below_10m",
                "app cpu=10m/10m                        | ''",
                "app cpu=0/0                            | ''",
                "app cpu=100m/200m                      | ''",
                "app cpu=1/1500m                        | app fractional_cpu_limit",
                "app cpu=1/2                            | ''",
                "app cpu=500m/999m                      | ''",
                "app mem=128Mi/170M                     | app memory_limit_in_megabytes",
                "app mem=128Mi/170Mi                    | ''",
                "app cpu=1 mem=170M/170M                      | ''",
                "app mem=500M/1G                        | ''",
                "app cpu=1 mem=512M/512M                      | app memory_limit_in_megabytes",
                "app mem=100M/256M                      | app memory_limit_in_megabytes",
                "app cpu=1 mem=1024M/1024M                    | app memory_limit_in_megabytes",
                "app mem=128M/170M                      | app memory_limit_in_megabytes",
                "app cpu=1 mem=320M/320M                      | ''",
                "app cpu=1 mem=1600M/1600M                    | ''",
                "app cpu=1 mem=384M/384M                      | app memory_limit_in_megabytes",
                "app cpu=1 mem=8G/8G                          | ''",
                "app mem=16G/64G                        | ''",
                "app mem=1Gi/16384M                     | ''",
                "app mem=1Gi/1Gi                        | app only_cpu_missing_from_guaranteed",
                "app cpu=1 mem=1Gi/1Gi                  | ''",
                "app cpu=1/2 mem=1Gi/1Gi                | ''",
                "app cpu=1/1 mem=1Gi/1Gi                | ''",
                "app mem=512Mi/1Gi                      | ''",
                "a mem=1Gi/1Gi; b mem=1Gi/1Gi           | a only_cpu_missing_from_guaranteed, b only_cpu_missing_from_guaranteed",
                "a cpu=1/1 mem=1Gi/1Gi; b mem=1Gi/1Gi; c mem=1Gi/1Gi | b only_cpu_missing_from_guaranteed, c only_cpu_missing_from_guaranteed",
                "a cpu=1/1 mem=1Gi/1Gi; b cpu=1/2 mem=1Gi/1Gi; c mem=1Gi/1Gi | ''",
                "app cpu=1/1 mem=1Gi/1Gi; +proxy cpu=100m mem=64Mi | proxy sidecar_demotes_pod",
                "app cpu=1/1 mem=1Gi/1Gi; proxy cpu=100m mem=64Mi  | proxy sidecar_demotes_pod",
                "app cpu=1/1 mem=1Gi/1Gi; -init         | init sidecar_demotes_pod",
                "app cpu=1/1 mem=1Gi/1Gi; proxy         | proxy sidecar_demotes_pod",
                "app cpu=1/2 mem=1Gi/1Gi; proxy cpu=1/1 mem=64Mi/64Mi | ''",
                "app cpu=1/1 mem=1Gi/1Gi; a cpu=1; b cpu=1 | ''",
                "pod cpu=1/1 mem=1Gi/1Gi; app; proxy cpu=100m | ''",
                "pod cpu=1/2 mem=1Gi/1Gi; app cpu=1/1 mem=1Gi/1Gi; proxy cpu=100m | ''",
                "app                                    | ''",
            })
    void found(String pod, String expected) {
        assertEquals(expected, found(PodText.pod(pod)));
    }

    /** A collector with a sidecar that has no CPU resources. */
    @Test
    void theCollector() {
        String collector = "collector cpu=500m/500m mem=1Gi/1Gi; ";
        PodSpec whole = PodText.pod(collector + "proxy cpu=100m/100m mem=128Mi/128Mi");
        assertEquals(QosClass.GUARANTEED, QosClass.of(whole));
        assertEquals("", found(whole));
        PodSpec dropped = PodText.pod(collector + "proxy mem=128Mi/128Mi");
        assertEquals(QosClass.BURSTABLE, QosClass.of(dropped));
        assertEquals("proxy sidecar_demotes_pod", found(dropped));
    }

    @Test
    void anEphemeralContainerHasNone() {
        PodSpec pod = PodText.pod("app mem=1Gi/1Gi");
        assertEquals(0, SpecFindings.of(pod, pod.container("debugger")).size());
    }
}
