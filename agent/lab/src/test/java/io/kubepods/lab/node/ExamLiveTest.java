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

/**
 * The exam of {@code agent/lab/exam}. {@code -Dexam.only=REGEX} selects troubles by WAVE/NAME.
 *
 * <p>The run prints a mark for each trouble and twin, and fails unless all are right. {@code agent/lab/target/exam-lab/out} keeps the answers, the
 * output of {@code kubectl describe}, and a recording of each wave. If an answer was wrong, keep it as a test: copy its recording to {@code recordings}
 * under a new name.
 *
 * <ul>
 *   <li>right: the answer has the problem with all its facts, and no other problem
 *   <li>silent: the problem or a fact is still missing three minutes after the trouble has happened
 *   <li>wrong: an answer reports a different problem, or has words that the trouble's file forbids
 *   <li>unstaged: the trouble has not happened as its file says. That is a fault of the exam
 * </ul>
 *
 * <p>With {@code -Dexam.cure}, the live run takes the troubles that have the field {@code cure}, and runs the plugin's commands unchanged. It makes no
 * recording. A trouble is cured when {@code explain} has reported no problem for 75 s, or for the seconds in its field {@code within}. The run tries up
 * to three commands. It fails if a command goes back to an earlier, broken spec. The figures in docs/benchmarks.md come from several such runs. For some
 * troubles the plugin prints no command, such as a missing Secret or a wrong selector. The guest has one CPU, so a limit of one core always cures
 * throttling there.
 *
 * <p>With {@code -Dexam.gate}, the live run takes the rollouts in the folder {@code gates} instead of the troubles. {@code explain --wait} and {@code
 * kubectl rollout status} must both accept each healthy rollout. {@code explain --wait} must reject each bad one.
 *
 * <p>The exam's virtual machine has one slow CPU. About half of the 28 programs really lack CPU now and then, so a report of {@code throttled} or {@code
 * cpu_contention} is no false alarm. Three programs fail at their start on purpose, and then recover.
 */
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
                new ProcessBuilder("gcc", "-std=gnu23", "-static", "-O2", "-o", "recorder", "recorder.c")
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
