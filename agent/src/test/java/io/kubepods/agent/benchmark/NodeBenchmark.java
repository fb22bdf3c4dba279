package io.kubepods.agent.benchmark;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.support.BenchmarkNode;
import io.kubepods.agent.support.RunningJar;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Measures the packaged jar on nodes with many pods, with a tick each second and a scrape every 15 seconds, and prints a table. CPU times are
 * medians of three minutes, after the JVM has compiled the code that runs often, with {@link AwakeCpus} unless {@code -Dbenchmark.awake=false}.
 * The JVM has the image's options, a class cache like the image's since JDK 25, and the options of {@code -Dbenchmark.jvm=…}.
 */
class NodeBenchmark {
    private static final Path OPTIONS = Path.of("../deploy/java.options");
    /** Scrapes, one in a second. The JVM compiles a method after 200 calls. */
    private static final int WARM_UP = Integer.getInteger("benchmark.warm", 300);

    private static final int WINDOWS = 3;
    private static final int SECONDS = 60;
    private static final int SCRAPE_SECONDS = 15;
    private static final int SCRAPES = 30;
    private static final double NANOS = 1e9;
    private static final String ALL = "all";
    private static final int FIRST_WITH_CACHE = 25;

    private final HttpClient client = HttpClient.newHttpClient();

    private record Scrape(double millis, int bytes, long series) {}

    @Test
    @SuppressWarnings("try") // the CPUs stay awake until the end
    void whatItCosts() throws Exception {
        System.out.println("| pods | CPU s/min | ticks | scrapes | GC | JIT | other | millicores | anonymous | file |"
                + " threads | first scrape | scrape p50 | p99 | series |");
        System.out.println("| --- ".repeat(15) + "|");
        Path classes = Files.createTempFile("classes", ".aot");
        boolean staysAwake = Boolean.parseBoolean(System.getProperty("benchmark.awake", "true"));
        try (AwakeCpus awake = staysAwake ? new AwakeCpus() : null) {
            String jvm = (jvm() + classesIn(classes) + " " + System.getProperty("benchmark.jvm", "")).strip();
            for (String pods : System.getProperty("benchmark.pods", "110,250").split(",", -1)) {
                System.out.println(row(Integer.parseInt(pods), jvm));
            }
        } finally {
            Files.deleteIfExists(classes);
        }
    }

    /** The class cache is created by a run of the demo, as in deploy/train. Needs JDK 25. */
    String classesIn(Path cache) throws Exception {
        if (Runtime.version().feature() < FIRST_WITH_CACHE) {
            return "";
        }
        try (RunningJar demo = RunningJar.startWith(jvm() + " -XX:AOTCacheOutput=" + cache, "--demo")) {
            scrape(demo);
            demo.stop(); // written at the end of the process
        }
        assertTrue(Files.size(cache) > 0);
        return " -XX:AOTCache=" + cache;
    }

    private String row(int pods, String jvm) throws Exception {
        Path directory = Files.createTempDirectory(Path.of("/dev/shm"), "kubepods-benchmark");
        try (BenchmarkNode node = new BenchmarkNode(directory.resolve("node"), pods)) {
            long begin = System.nanoTime();
            try (RunningJar jar = RunningJar.startWith(jvm, node.flags())) {
                Scrape first = scrape(jar);
                while (first.series() < 20L * pods) {
                    first = scrape(jar);
                }
                double firstSeconds = (System.nanoTime() - begin) / NANOS;
                everySecond(jar, WARM_UP);
                List<Map<String, Double>> windows = new ArrayList<>();
                for (int i = 0; i < WINDOWS; i++) {
                    Map<String, Double> before = cpuByThread(jar.pid());
                    go(jar, SECONDS);
                    Map<String, Double> used = cpuByThread(jar.pid());
                    before.forEach((thread, seconds) -> used.merge(thread, -seconds, Double::sum));
                    windows.add(used);
                }
                windows.sort(Comparator.comparing(used -> used.get(ALL)));
                Map<String, Long> status =
                        status(jar.pid()); // before the scrapes of each second, which need more memory
                String row = text(pods, windows.get(WINDOWS / 2), firstSeconds, everySecond(jar, SCRAPES), status);
                jar.stop(); // the JVM writes its recording now
                return row;
            }
        } finally {
            Files.delete(directory);
        }
    }

    private List<Scrape> everySecond(RunningJar jar, int count) throws Exception {
        List<Scrape> scrapes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Thread.sleep(1_000);
            scrapes.add(scrape(jar));
        }
        return scrapes;
    }

    private void go(RunningJar jar, int seconds) throws Exception {
        long begin = System.nanoTime();
        for (int i = 1; i <= seconds / SCRAPE_SECONDS; i++) {
            Thread.sleep(Math.max(0, (begin - System.nanoTime()) / 1_000_000 + 1_000L * i * SCRAPE_SECONDS));
            scrape(jar);
        }
    }

    private Scrape scrape(RunningJar jar) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + jar.port() + "/metrics"))
                .header("Accept-Encoding", "gzip")
                .build();
        long begin = System.nanoTime();
        HttpResponse<byte[]> response = client.send(request, BodyHandlers.ofByteArray());
        double millis = (System.nanoTime() - begin) / 1e6;
        assertEquals(200, response.statusCode());
        byte[] plain =
                new java.util.zip.GZIPInputStream(new java.io.ByteArrayInputStream(response.body())).readAllBytes();
        long series = new String(plain, UTF_8)
                .lines()
                .filter(line -> !line.startsWith("#"))
                .count();
        return new Scrape(millis, response.body().length, series);
    }

    /** The image's JVM options that work on any machine. */
    private static List<String> options() throws IOException {
        boolean isImages = Runtime.version().feature() >= FIRST_WITH_CACHE;
        try (Stream<String> lines = Files.lines(OPTIONS)) {
            return lines.filter(line -> line.matches("-(X|Dio\\.netty).*") || (isImages && line.startsWith("--")))
                    .filter(line -> !line.contains("AOT"))
                    .toList();
        }
    }

    static String jvm() throws IOException {
        return "-XX:+IgnoreUnrecognizedVMOptions " + String.join(" ", options());
    }

    /** CPU seconds until now, by the purpose of the thread. */
    private static Map<String, Double> cpuByThread(long pid) throws IOException {
        Map<String, Double> seconds = new LinkedHashMap<>();
        try (Stream<Path> tasks = Files.list(Path.of("/proc/" + pid + "/task"))) {
            for (Path task : tasks.toList()) {
                String name = Files.readString(task.resolve("comm")).strip();
                String ran = Files.readString(task.resolve("schedstat")).split(" ", 2)[0];
                seconds.merge(kind(name), Long.parseLong(ran) / NANOS, Double::sum);
                seconds.merge(ALL, Long.parseLong(ran) / NANOS, Double::sum);
            }
        }
        return seconds;
    }

    private static String kind(String thread) {
        if (thread.equals("tick")) {
            return "ticks";
        }
        if (thread.startsWith("http-")) {
            return "scrapes";
        }
        if (thread.startsWith("C1 Comp") || thread.startsWith("C2 Comp")) {
            return "JIT";
        }
        return thread.startsWith("GC") || thread.startsWith("G1") || thread.equals("VM Thread") ? "GC" : "other";
    }

    /** The numbers in /proc/PID/status. */
    private static Map<String, Long> status(long pid) throws IOException {
        Map<String, Long> status = new LinkedHashMap<>();
        for (String line : Files.readAllLines(Path.of("/proc/" + pid + "/status"))) {
            String[] words = line.split("\\s+", -1);
            if (words.length > 1 && words[1].matches("\\d+")) {
                status.put(words[0], Long.parseLong(words[1]));
            }
        }
        return status;
    }

    private static String text(
            int pods, Map<String, Double> used, double first, List<Scrape> scrapes, Map<String, Long> status) {
        List<Double> millis =
                new ArrayList<>(scrapes.stream().map(Scrape::millis).toList());
        Collections.sort(millis);
        Scrape last = scrapes.get(scrapes.size() - 1);
        return String.format(
                Locale.ROOT,
                "| %,d | %.2f | %.2f | %.2f | %.2f | %.2f | %.2f | %.1f | %d MiB | %d MiB | %d | %.2f s | %.0f ms |"
                        + " %.0f ms | %,d in %d kB |",
                pods,
                used.getOrDefault(ALL, 0.0),
                used.getOrDefault("ticks", 0.0),
                used.getOrDefault("scrapes", 0.0),
                used.getOrDefault("GC", 0.0),
                used.getOrDefault("JIT", 0.0),
                used.getOrDefault("other", 0.0),
                used.getOrDefault(ALL, 0.0) / SECONDS * 1_000,
                status.getOrDefault("RssAnon:", 0L) / 1_024,
                status.getOrDefault("RssFile:", 0L) / 1_024,
                status.getOrDefault("Threads:", 0L),
                first,
                millis.get(millis.size() / 2),
                millis.get(millis.size() * 99 / 100),
                last.series(),
                last.bytes() / 1_000);
    }
}
