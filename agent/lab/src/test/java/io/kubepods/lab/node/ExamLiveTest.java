package io.kubepods.lab.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.lab.Lab;
import io.kubepods.lab.exam.Trouble;
import io.kubepods.lab.replay.Recording;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The exam of {@code agent/lab/exam}. {@code -Dexam.only=REGEX} selects troubles by WAVE/NAME. Its README has {@code -Dexam.cure} and {@code -Dexam.gate}. */
@Order(SharedCluster.FIRST) // some troubles happen before the agent's first start
class ExamLiveTest {
    @Test
    @Timeout(value = 240, unit = TimeUnit.MINUTES)
    void everyVerdictIsRight() throws IOException, InterruptedException {
        NodeLab lab = new NodeLab("exam");
        String only = System.getProperty("exam.only", ".*");
        Files.writeString(lab.share.resolve("only"), only);
        Files.writeString(lab.share.resolve("cure"), System.getProperty("exam.cure", "false"));
        Files.writeString(lab.share.resolve("gate"), System.getProperty("exam.gate", "false"));
        if (!Boolean.getBoolean("exam.gate")
                && Trouble.readAll(Lab.DIRECTORY.resolve("exam/troubles")).stream()
                        .anyMatch(each -> each.isSelectedBy(only) && each.runsRealPrograms())) {
            Lab.run(
                    new ProcessBuilder(
                            Lab.DIRECTORY.resolve("exam/build-programs").toString(),
                            lab.share.resolve("programs").toString()),
                    lab.share.resolve("programs.log"));
        }
        Lab.run(
                new ProcessBuilder("gcc", "-static", "-O2", "-o", "recorder", "recorder.c")
                        .directory(lab.share.toFile()),
                lab.share.resolve("recorder.log"));
        SharedCluster.run("exam", lab);
        try (Stream<Path> waves = Files.list(Files.createDirectories(lab.out.resolve("recordings")))) {
            for (Path wave : waves.toList()) {
                Recording.pack(wave);
            }
        }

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
                "The answers and the recordings are in " + lab.out);
    }
}
