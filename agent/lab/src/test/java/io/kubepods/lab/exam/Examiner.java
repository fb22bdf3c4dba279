package io.kubepods.lab.exam;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import io.kubepods.agent.logging.Logging;
import io.kubepods.lab.exam.Expectation.Answer;
import io.kubepods.plugin.Plugin;
import io.kubepods.plugin.answers.Gate;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.event.Level;

/**
 * Runs the exam in the lab's guest, from the root of the repository. The plugin runs in this JVM, because each start of one takes long there.
 *
 * <p>Arguments: the directory for results, a regular expression for WAVE/NAME of the troubles, the user's kubeconfig, and a command that
 * installs the agent.
 */
public final class Examiner {
    /** A problem that lasts is reported after a minute of samples, and a pod may take two to get ready. */
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private static final Duration RETRY = Duration.ofSeconds(15);

    /** A trouble stays at least so long after its answer. The replay's agents read at other moments than the real one. */
    private static final Duration AFTER_ANSWER = Duration.ofSeconds(15);

    /** Troubles put this into logs, variables and arguments. */
    private static final String SECRET = "hunter2";

    private static final Duration HEALTHY_LIFE = Duration.ofMinutes(30);

    /** With more troubles at once, their crash loops and probes leave no CPU for the questions. */
    private static final int TROUBLES_AT_ONCE = 10;

    /** Once they are cured, their programs take all the CPU that they can get. */
    private static final Set<String> BUSY_WAVES = Set.of("cpu", "cpu-causes", "bursts", "reread");

    private final ExamApi api = new ExamApi();
    private final Recorder recorder;
    private final Stage stage;

    private final Lock plugin = new ReentrantLock(true);
    private final Map<Trouble, Grade> grades = new ConcurrentHashMap<>();
    private final Path out;
    private final String kubeconfig;

    private Examiner(Path out, String kubeconfig) throws IOException, GeneralSecurityException {
        recorder = new Recorder(api, out.resolveSibling("recorder"));
        stage = new Stage(api, recorder);
        this.out = out;
        this.kubeconfig = kubeconfig;
    }

    public static void main(String[] arguments) throws Exception {
        Logging.configure(Level.ERROR, Logging.Format.LOGFMT);
        boolean isGate = Boolean.getBoolean("exam.gate");
        Map<String, List<Trouble>> waves =
                Trouble.readAll(Path.of("agent/lab/exam", isGate ? "gates" : "troubles")).stream()
                        .filter(trouble -> trouble.isSelectedBy(arguments[1]))
                        .collect(Collectors.groupingBy(Trouble::wave, LinkedHashMap::new, Collectors.toList()));
        if (waves.isEmpty()) {
            throw new IllegalArgumentException("No trouble matches " + arguments[1]);
        }
        Examiner examiner = new Examiner(Path.of(arguments[0]), arguments[2]);
        List<String> install = List.of(arguments).subList(3, arguments.length);
        if (isGate) {
            examiner.tryGates(waves.values().stream().flatMap(List::stream).toList());
            return;
        }
        if (Boolean.getBoolean("exam.cure")) {
            Stage.run(install);
            examiner.cure(waves.values().stream()
                    .flatMap(List::stream)
                    .flatMap(each -> Stream.ofNullable(each.curable()))
                    .toList());
            return;
        }
        if (!waves.containsKey(Trouble.BEFORE_AGENT)) {
            Stage.run(install);
        }
        for (List<Trouble> wave : waves.values()) {
            if (wave.stream().anyMatch(Trouble::runsRealPrograms)) {
                Stage.run(List.of("bash", "-ec", "give_pods 5000"));
                examiner.run(wave, install);
                Stage.run(List.of("bash", "-ec", "give_pods 1000"));
            } else {
                examiner.run(wave, install);
            }
        }
        examiner.append("score", Grade.score(examiner.grades));
    }

    private void run(List<Trouble> wave, List<String> install)
            throws IOException, InterruptedException, ExecutionException {
        String name = wave.getFirst().wave();
        int atOnce = wave.getFirst().isInHealthyWave() ? wave.size() : TROUBLES_AT_ONCE;
        recorder.start(out.resolve("recordings").resolve(name));
        try {
            if (name.equals(Trouble.BEFORE_AGENT)) {
                inParallel(wave, atOnce, this::cause);
                Stage.run(install);
            }
            recorder.write(Recorder.Type.AGENT_STARTED, "");
            inParallel(wave, atOnce, this::examine);
            stage.awaitRemoval(wave.stream().flatMap(Trouble::withTwin).toList());
        } finally {
            recorder.stop();
        }
    }

    private void cure(List<Trouble> troubles) throws IOException, InterruptedException, ExecutionException {
        Stage.run(List.of("bash", "-ec", "give_pods 5000"));
        Predicate<Trouble> isBusy = each -> BUSY_WAVES.contains(each.wave());
        inParallel(troubles.stream().filter(isBusy.negate()).toList(), TROUBLES_AT_ONCE, this::runTrial);
        inParallel(troubles.stream().filter(isBusy).toList(), 2, this::runTrial);
        countReasons();
    }

    /** An outage would disturb the others. */
    private void tryGates(List<Trouble> rollouts) throws IOException, InterruptedException, ExecutionException {
        Predicate<Trouble> isOutage = each -> each.wave().equals("outage");
        inParallel(rollouts.stream().filter(isOutage.negate()).toList(), TROUBLES_AT_ONCE, this::runTrial);
        inParallel(rollouts.stream().filter(isOutage).toList(), 1, this::runTrial);
        countReasons();
    }

    private void countReasons() throws IOException {
        append(
                "score",
                grades.values().stream()
                        .collect(Collectors.groupingBy(
                                grade -> grade.reasons().getFirst(), TreeMap::new, Collectors.counting()))
                        .toString());
    }

    private void runTrial(Trouble trouble) throws IOException, InterruptedException {
        Grade grade;
        try {
            stage.cause(trouble);
            Function<List<String>, String> explain = flags -> explain(trouble, flags.toArray(String[]::new));
            Path transcript = out.resolve(trouble.name() + ".txt");
            grade = trouble.gate() == null
                    ? new Cure(trouble, explain, transcript).apply()
                    : new GateTrial(trouble, explain, transcript).apply();
        } catch (IOException e) {
            grade = new Grade(Grade.Mark.WRONG, List.of(String.valueOf(e.getMessage())));
        }
        grades.put(trouble, grade);
        append("results", grade.line(trouble.wave() + "/" + trouble.name()));
        stage.remove(trouble);
    }

    private interface Task {
        void run(Trouble trouble) throws IOException, InterruptedException;
    }

    private void inParallel(List<Trouble> troubles, int atOnce, Task task)
            throws InterruptedException, ExecutionException {
        ExecutorService threads = Executors.newFixedThreadPool(atOnce);
        try {
            List<Future<?>> tasks = new ArrayList<>();
            for (Trouble trouble : troubles) {
                tasks.add(threads.submit(() -> {
                    task.run(trouble);
                    return null;
                }));
            }
            for (Future<?> each : tasks) {
                each.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    /** The twin starts first and is asked last, so that it has had the time to get the same problem. */
    private void cause(Trouble trouble) throws IOException, InterruptedException {
        Trouble twin = trouble.twin();
        if (twin != null) {
            cause(twin);
        }
        try {
            stage.cause(trouble);
            log(trouble, "has happened");
        } catch (IOException e) {
            grades.put(trouble, Grade.unstaged(String.valueOf(e.getMessage())));
        }
    }

    private void examine(Trouble trouble) throws IOException, InterruptedException {
        if (!trouble.wave().equals(Trouble.BEFORE_AGENT)) {
            cause(trouble);
        }
        if (trouble.isInHealthyWave()) {
            Thread.sleep(Math.max(0, HEALTHY_LIFE.minus(stage.age(trouble)).toMillis()));
        }
        long due = System.nanoTime() + trouble.within().toNanos();
        for (Trouble each : trouble.withTwin().toList()) {
            Grade unstaged = grades.get(each);
            Grade grade = unstaged != null ? unstaged : grade(each);
            grades.put(each, grade);
            log(each, grade.mark().label());
            append("results", grade.line(each.wave() + "/" + each.name()));
        }
        TimeUnit.NANOSECONDS.sleep(Math.max(0, due - System.nanoTime()) + AFTER_ANSWER.toNanos());
        for (Trouble each : trouble.withTwin().toList()) {
            stage.remove(each);
        }
    }

    /** Asks again while the plugin is silent. A wrong answer counts at once. */
    private Grade grade(Trouble trouble) throws IOException, InterruptedException {
        Path directory = Files.createDirectories(out.resolve("troubles").resolve(trouble.name()));
        if (trouble.gate() != null) {
            String output = explain(trouble, "--wait", "--timeout=6m");
            Files.writeString(directory.resolve("wait.txt"), output);
            log(trouble, "has left the gate");
            if (trouble.gate() == Gate.State.PASSED ? output.startsWith("exit ") : !output.startsWith("exit 3")) {
                return new Grade(Grade.Mark.WRONG, List.of("--wait gives " + output));
            }
        }
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        Grade grade;
        while (true) {
            grade = trouble.expected().grade(ask(trouble, directory));
            if (grade.mark() != Grade.Mark.SILENT || System.nanoTime() - deadline >= 0) {
                break;
            }
            Thread.sleep(RETRY.toMillis());
        }
        if (trouble.expected().describe().isEmpty()) {
            return grade;
        }
        String described = Stage.run(List.of("kubectl", "describe", "--namespace", trouble.name(), trouble.target()));
        Files.writeString(directory.resolve("describe.txt"), described);
        List<String> absent = trouble.expected().notDescribed(described);
        return absent.isEmpty() ? grade : Grade.unstaged("kubectl describe does not say " + absent);
    }

    private Answer ask(Trouble trouble, Path directory) throws IOException {
        plugin.lock();
        try {
            String json = explain(trouble, "-o", "json");
            String text = json;
            Files.writeString(directory.resolve("explain.json"), json);
            if (json.contains(SECRET)) {
                return Answer.of("", "the JSON has the secret");
            }
            if (trouble.expected().isAboutText()) {
                text = explain(trouble);
                Files.writeString(directory.resolve("explain.txt"), text);
            }
            return Answer.of(json, text);
        } finally {
            plugin.unlock();
        }
    }

    /** Returns the errors instead of the output if the plugin fails. */
    private String explain(Trouble trouble, String... flags) {
        List<String> arguments =
                new ArrayList<>(List.of("explain", trouble.target(), "-n", trouble.name(), "--request-timeout=2m"));
        arguments.addAll(List.of(flags));
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int status = Plugin.run(
                arguments,
                Map.of("KUBECONFIG", kubeconfig),
                new PrintStream(output, true, UTF_8),
                new PrintStream(errors, true, UTF_8),
                false);
        return status == 0
                ? output.toString(UTF_8)
                : "exit " + status + ": " + errors.toString(UTF_8) + output.toString(UTF_8);
    }

    private void log(Trouble trouble, String event) throws IOException {
        append("steps", LocalTime.now(ZoneOffset.UTC).withNano(0) + " " + trouble.name() + " " + event);
    }

    private synchronized void append(String file, String line) throws IOException {
        Files.writeString(out.resolve(file), line + "\n", CREATE, APPEND);
    }
}
