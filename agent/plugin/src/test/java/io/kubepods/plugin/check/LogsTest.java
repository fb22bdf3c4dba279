package io.kubepods.plugin.check;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Seed;
import io.kubepods.plugin.check.log.ContainerLog;
import io.kubepods.plugin.check.log.Excerpt;
import io.kubepods.plugin.check.log.LogLine;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a log changes in a verdict. The exam's wave crashes has the logs of real programs. */
class LogsTest {
    private static final Instant END = Scene.NOW.minusSeconds(60);

    private static Scene crashed(int code, int secondsBeforeEnd, String log) {
        Scene scene = new Scene().spec("command: [node]").restartedAfter("reason: Error, exitCode: " + code);
        scene.logs.add(new ContainerLog("app", "old", END, LogLine.of(END.minusSeconds(secondsBeforeEnd), log), ""));
        return scene;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ERROR write: no space left on device                                        | 0  | ran out of disk space
            ERROR write: no space left on device                                        | 30 | !ran out
            WARN cache: no space left on device                                         | 0  | !ran out
            ERROR cache: no space left on device~FATAL bad password                     | 0  | !ran out
            failed to create fsnotify watcher: too many open files                      | 0  | fs.inotify
            java.lang.OutOfMemoryError: unable to create native thread                  | 0  | could not start a thread
            java.lang.OutOfMemoryError: Metaspace                                       | 0  | MaxMetaspaceSize
            {"level":60,"msg":"start","err":{"message":"no port"},"token":"hunter2"}    | 0  | Log FATAL start: no port Fix
            {"level":"ERROR","message":"a","stack_trace":"b\\n\\tat c\\nCaused by: d"}  | 0  | Caused by: d
            {"unknown":"format"}                                                        | 0  | {"unknown":"format"}
            Picked up JAVA_TOOL_OPTIONS: -Dpassword=hunter2~Error: no main class        | 0  | !hunter2
            url=postgres://app:hunter2@db~+ java -Ddb.password=hunter2~Error: refused   | 0  | !hunter2
            {"level":"fatal","msg":"missing setting","key":"BROKERS"}                   | 0  | key=BROKERS
            URL must be set~INFO a~INFO b~INFO c~INFO d~INFO e~INFO f~INFO g~INFO h     | 0  | URL must be set
            no flag -x~Usage of app:~a~b~c~d~-level info or panic~e~f                   | 0  | no flag -x
            no API_KEY~npm error a~npm error b~npm error c~npm error d~npm error e      | 0  | no API_KEY
            x~  File "a", line 1~    f()~a.Improper: no key~a~b~c~d~FATAL boot~e~f      | 0  | no key
            """)
    void onlyALastErrorAboutAResourceChangesTheVerdict(String log, int secondsBeforeEnd, String part) {
        crashed(1, secondsBeforeEnd, log.replace('~', '\n')).expect("error", part);
    }

    @Test
    void theLogRefutesTheExitCode() {
        crashed(134, 0, "loading the native module").expect("error", "!heap");
        crashed(139, 0, "").expect("error", "Its log is empty", "!heap");
        crashed(134, 0, "").expect("error", "Node.js ran out of heap");
    }

    @Test
    @Tag("long")
    void anyLogGivesAFewShortLines() {
        Random random = Seed.random(LogsTest.class);
        List<String> parts = List.of(
                "\n",
                "\n",
                "ERROR ",
                "panic: ",
                "\tat ",
                "\033[",
                "\033]",
                "{\"msg\":\"",
                "\"}",
                "x".repeat(900),
                "\r",
                "é",
                "  File \"a\", line 1");
        for (int i = 0; i < 100; i++) {
            String log = random.ints(300, 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining());
            List<String> lines = new Excerpt(LogLine.of(END, log)).lines();
            assertTrue(
                    lines.stream().filter(line -> !line.equals("…")).count() <= 8
                            && lines.stream().allMatch(line -> line.length() < 310),
                    lines::toString);
        }
    }
}
