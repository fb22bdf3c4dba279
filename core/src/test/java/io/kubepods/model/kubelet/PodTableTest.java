package io.kubepods.model.kubelet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** QoS class, requests and limits of many kinds of pods. Another program computed the table from the kubelet's rules. */
class PodTableTest {
    private static String amount(long value) {
        return value == Quantities.ABSENT ? "-" : Long.toString(value);
    }

    @Test
    void everyPodOfTheTable() throws IOException {
        List<String> wrong = new ArrayList<>();
        int pods = 0;
        for (String line : lines()) {
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            pods++;
            String[] cells = line.split(" \\| ", -1);
            PodSpec pod = PodText.pod(cells[0]);
            PodResources resources = PodResources.of(pod);
            String computed = String.join(
                    " | ",
                    cells[0],
                    QosClass.of(pod).name(),
                    amount(resources.requests().cpuMillis()),
                    amount(resources.requests().memoryBytes()),
                    amount(resources.limits().cpuMillis()),
                    amount(resources.limits().memoryBytes()));
            if (!computed.equals(line)) {
                wrong.add("expected " + line + "\n but was " + computed);
            }
        }
        assertEquals(List.of(), wrong);
        assertEquals(64, pods);
    }

    private static List<String> lines() throws IOException {
        try (InputStream text = Objects.requireNonNull(PodTableTest.class.getResourceAsStream("/pods/resources.txt"))) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a                                     | BESTEFFORT | false | | ''",
                "pod; a cpu=1                          | BESTEFFORT | true  | | ''",
                "a cpu=1/1 mem=1Gi/1Gi                 | GUARANTEED | false | | ''",
                "pod cpu=1/1 mem=1Gi/1Gi; a            | GUARANTEED | true  | | ''",
                "pod cpu=1/1; a                        | BURSTABLE  | true  | NO_MEMORY_LIMIT | ''",
                "pod cpu=1/2 mem=1Gi/1Gi; a            | BURSTABLE  | true  | CPU_REQUEST_DIFFERS | ''",
                "a cpu=1/1 mem=1Gi/1Gi; b cpu=1/1      | BURSTABLE  | false | NO_MEMORY_LIMIT | b",
                "-i mem=1Gi/1Gi; a cpu=1/1 mem=1Gi/1Gi | BURSTABLE  | false | NO_CPU_LIMIT | i",
                "a cpu=100m/200m mem=1Gi/1Gi           | BURSTABLE  | false | CPU_REQUEST_DIFFERS | a",
                "a cpu=1/1 mem=512Mi/1Gi               | BURSTABLE  | false | MEMORY_REQUEST_DIFFERS | a",
                "a cpu=1/1 mem=/1Gi                    | BURSTABLE  | false | MEMORY_REQUEST_DIFFERS | a",
            })
    void why(String text, QosClass qos, boolean isPodLevel, QosReason.@Nullable Kind kind, String container) {
        PodSpec pod = PodText.pod(text);
        Resources resources =
                isPodLevel ? pod.podLevel() : pod.container(container).resources();
        QosReason.Gap gap = kind == null ? null : new QosReason.Gap(kind, container, resources);
        assertEquals(new QosReason(qos, isPodLevel, gap), QosReason.of(pod));
    }
}
