package io.kubepods.lab.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.support.Exposition;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Follows only Alertmanager's messages on a real cluster. {@code agent/lab/scenarios/obey/guest.sh} has the steps. */
class ObedientUserLiveTest {
    private static final Pattern RAISE =
            Pattern.compile("(?m)^(\\d+) (\\w+) .*Raise limits\\.\\w+(?: and \\S+)? to (\\w+)");

    /** The API server refuses a resize that changes a pod's class. */
    private static final List<String> RESIZED_IN_PLACE = List.of("keeper", "ticker");

    /** The agent is scraped, the rule runs, and Alertmanager waits for the group. A message in that time may still have the old value. */
    private static final int GRACE_SECONDS = 120;

    @Test
    @Timeout(value = 75, unit = TimeUnit.MINUTES)
    void twoValuesCureThrottlingAndOomKills() throws IOException, InterruptedException {
        NodeLab lab = new NodeLab("obey");
        lab.run("cluster", Map.of("IMAGES", lab.packageProduct(), "TIMEOUT", "4200"));
        System.out.println(lab.text("messages") + lab.text("values"));

        List<String[]> values =
                lab.text("values").lines().map(line -> line.split(" ", -1)).toList();
        for (String workload : List.of("web", "loader", "keeper", "ticker")) {
            long count =
                    values.stream().filter(each -> each[1].equals(workload)).count();
            assertTrue(count == 1 || count == 2, workload + " has had " + count + " values");
        }
        RAISE.matcher(lab.text("messages"))
                .results()
                .forEach(message -> assertTrue(
                        values.stream()
                                .noneMatch(each -> each[1].equals(message.group(2))
                                        && each[2].equals(message.group(3))
                                        && Long.parseLong(each[0]) + GRACE_SECONDS < Long.parseLong(message.group(1))),
                        () -> "It asks for a value that was tried: " + message.group()));

        for (JsonNode pod : JsonMapper.shared().readTree(lab.text("pods")).path("items")) {
            JsonNode status = pod.at("/status/containerStatuses/0");
            assertTrue(status.path("ready").asBoolean(), status::toString);
            if (RESIZED_IN_PLACE.contains(pod.at("/metadata/labels/app").asString())) {
                assertEquals("Guaranteed", pod.at("/status/qosClass").asString());
                assertEquals(pod.at("/spec/containers/0/resources/limits"), status.at("/resources/requests"));
            } else {
                assertEquals(0, status.path("restartCount").asInt(), status::toString);
            }
            assertEquals(
                    List.of(),
                    Exposition.of(Exposition.parse(lab.text("metrics")), "kubepods_container_problem").stream()
                            .filter(each -> each.label("pod")
                                    .equals(pod.at("/metadata/name").asString()))
                            .filter(each -> each.label("problem").matches(".*(throttled|oom|memory).*"))
                            .filter(each -> !each.label("severity").equals("info"))
                            .toList());
        }
    }
}
