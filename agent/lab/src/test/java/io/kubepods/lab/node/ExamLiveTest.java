package io.kubepods.lab.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The exam of {@code agent/lab/exam}. {@code -Dexam.only=REGEX} selects troubles by WAVE/NAME. */
@Order(SharedCluster.FIRST) // some troubles happen before the agent's first start
class ExamLiveTest {
    @Test
    @Timeout(value = 60, unit = TimeUnit.MINUTES)
    void everyVerdictIsRight() throws IOException, InterruptedException {
        NodeLab lab = new NodeLab("exam");
        Files.writeString(lab.share.resolve("only"), System.getProperty("exam.only", ".*"));
        SharedCluster.run("exam", lab);

        List<String> results = lab.text("results").lines().sorted().toList();
        results.forEach(System.out::println);
        System.out.print(lab.text("score"));
        assertEquals(
                "",
                String.join(
                        "\n",
                        results.stream()
                                .filter(line -> !line.startsWith("right"))
                                .toList()),
                "The answers and the objects are in " + lab.out.resolve("troubles"));
    }
}
