package io.kubepods.agent.benchmark;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.agent.metrics.exposition.Format;
import io.kubepods.agent.support.ProtobufExposition;
import io.kubepods.agent.support.RunningJar;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** One agent of {@link NodeBenchmark}: sends it the requests of Prometheus and the kubelet, and records what it uses. */
final class MeasuredAgent implements AutoCloseable {
    static final String HEADER =
            "| agent | millicores | ticks | scrapes | GC | JIT | other | MiB, first third | MiB, end | anonymous | MiB, highest"
                    + " | state MiB/min | scrape p50 | p99 | series |\n"
                    + "| --- ".repeat(15) + "|";

    private static final double MIB = 1 << 20;
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    private enum Work {
        TICKS,
        SCRAPES,
        GC,
        JIT,
        OTHER
    }

    /** The totals at the end of a minute. CPU times are in seconds, the rest in MiB. */
    private record Minute(double cpu, Map<Work, Double> cpuBy, double resident, double anonymous, double written) {}

    final RunningJar jar;
    private final String name;
    private final Format format;
    private final Path stateFile;
    private final WatchService watcher;
    private final WatchKey stateWrites;
    private final List<Minute> minutes = new ArrayList<>();
    private final List<Double> scrapeMillis = new ArrayList<>();
    private byte[] lastScrape = {};
    private long writtenBytes;
    private long logBytes;

    MeasuredAgent(String name, String command, Format format, ApiServerProcess api, Path directory)
            throws IOException, InterruptedException {
        this.name = name;
        this.format = format;
        Path stateDirectory = Files.createTempDirectory(directory, "state");
        stateFile = stateDirectory.resolve("state.json");
        watcher = directory.getFileSystem().newWatchService();
        stateWrites = stateDirectory.register(watcher, StandardWatchEventKinds.ENTRY_CREATE);
        jar = RunningJar.of(ImageJvm.words(command + " " + api.flags(stateFile)));
        ApiServerProcess.awaitNames(jar);
    }

    /** Call once a second. The periods of the probes are the chart's. */
    void step(int second, boolean isScraped) throws IOException, InterruptedException {
        if (isScraped) {
            scrape();
        }
        if (second % 5 == 0) {
            probe("/readyz");
        }
        if (second % 20 == 0) {
            probe("/healthz");
        }
        for (WatchEvent<?> event : stateWrites.pollEvents()) {
            String created = event.context().toString();
            if (created.equals("state.json") || created.endsWith(".growth")) {
                writtenBytes += event.count() * Files.size(stateFile.resolveSibling(created));
            }
        }
        long logBytesNow = new File(stateFile + ".changes").length();
        writtenBytes += logBytesNow < logBytes ? logBytesNow : logBytesNow - logBytes;
        logBytes = logBytesNow;
    }

    private void scrape() throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(uri("/metrics"))
                .header("Accept", format.contentType())
                .header("Accept-Encoding", "gzip")
                .build();
        long begin = System.nanoTime();
        HttpResponse<byte[]> response = CLIENT.send(request, BodyHandlers.ofByteArray());
        scrapeMillis.add((System.nanoTime() - begin) / 1e6);
        assertEquals(200, response.statusCode());
        assertEquals(
                format.contentType(),
                response.headers().firstValue("Content-Type").orElseThrow());
        lastScrape = response.body();
    }

    /** The kubelet opens a connection for each probe. */
    private void probe(String path) throws IOException {
        var connection = uri(path).toURL().openConnection();
        connection.setRequestProperty("Connection", "close");
        try (var body = connection.getInputStream()) {
            body.readAllBytes();
        }
    }

    private URI uri(String path) {
        return URI.create("http://127.0.0.1:" + jar.port() + path);
    }

    /** Call at the start, and after each minute. Returns a line about the last minute. */
    String recordMinute() throws IOException {
        List<String> status = Files.readAllLines(Path.of("/proc/" + jar.pid() + "/status"));
        double cpu = ProcessHandle.of(jar.pid())
                        .flatMap(process -> process.info().totalCpuDuration())
                        .orElseThrow()
                        .toMillis()
                / 1e3;
        Minute current =
                new Minute(cpu, cpuByWork(), mib(status, "VmRSS:"), mib(status, "RssAnon:"), writtenBytes / MIB);
        minutes.add(current);
        return String.format(
                Locale.ROOT,
                "%s: %.1f millicores, %.1f MiB",
                name,
                millicores(Math.max(0, minutes.size() - 2), Minute::cpu),
                current.resident);
    }

    private static double mib(List<String> status, String key) {
        String line =
                status.stream().filter(each -> each.startsWith(key)).findAny().orElseThrow();
        return Long.parseLong(line.replaceAll("\\D", "")) / 1_024.0;
    }

    /** Leaves out threads that have ended. */
    private Map<Work, Double> cpuByWork() throws IOException {
        Map<Work, Double> seconds = new EnumMap<>(Work.class);
        try (Stream<Path> tasks = Files.list(Path.of("/proc/" + jar.pid() + "/task"))) {
            for (Path task : tasks.toList()) {
                try {
                    Work work = workOf(Files.readString(task.resolve("comm")).strip());
                    String ran = Files.readString(task.resolve("schedstat")).split(" ", 2)[0];
                    seconds.merge(work, Long.parseLong(ran) / 1e9, Double::sum);
                } catch (NoSuchFileException _) {
                    // it has just ended
                }
            }
        }
        return seconds;
    }

    private static Work workOf(String thread) {
        if (thread.equals("tick")) {
            return Work.TICKS;
        }
        if (thread.startsWith("http-")) {
            return Work.SCRAPES;
        }
        if (thread.startsWith("C1 Comp") || thread.startsWith("C2 Comp")) {
            return Work.JIT;
        }
        return thread.startsWith("GC") || thread.startsWith("G1") || thread.equals("VM Thread") ? Work.GC : Work.OTHER;
    }

    private double perMinute(int from, ToDoubleFunction<Minute> total) {
        int last = minutes.size() - 1;
        return (total.applyAsDouble(minutes.get(last)) - total.applyAsDouble(minutes.get(from)))
                / Math.max(1, last - from);
    }

    private double millicores(int from, ToDoubleFunction<Minute> seconds) {
        return perMinute(from, seconds) * 1_000 / 60;
    }

    /** A row below {@link #HEADER}. The first third of the time is the warm-up. Writes are those of the last ten minutes. */
    String row() throws IOException {
        int from = (minutes.size() - 1) / 3;
        Minute last = minutes.getLast();
        List<Double> millis =
                scrapeMillis.stream().skip(scrapeMillis.size() / 3).sorted().toList();
        StringBuilder row =
                new StringBuilder(String.format(Locale.ROOT, "| %s | %.1f |", name, millicores(from, Minute::cpu)));
        for (Work work : Work.values()) {
            row.append(String.format(
                    Locale.ROOT, " %.1f |", millicores(from, minute -> minute.cpuBy.getOrDefault(work, 0.0))));
        }
        return row
                + String.format(
                        Locale.ROOT,
                        " %.1f | %.1f | %.1f | %.1f | %.2f | %.0f ms | %.0f ms | %,d in %d kB |",
                        minutes.get(from).resident,
                        last.resident,
                        last.anonymous,
                        mib(Files.readAllLines(Path.of("/proc/" + jar.pid() + "/status")), "VmHWM:"),
                        perMinute(Math.max(from, minutes.size() - 11), Minute::written),
                        millis.get(millis.size() / 2),
                        millis.get(millis.size() * 99 / 100),
                        series(),
                        lastScrape.length / 1_000);
    }

    private long series() throws IOException {
        byte[] plain = new GZIPInputStream(new ByteArrayInputStream(lastScrape)).readAllBytes();
        return format == Format.PROTOBUF
                ? ProtobufExposition.parse(plain).samples().size()
                : new String(plain, UTF_8)
                        .lines()
                        .filter(line -> !line.startsWith("#"))
                        .count();
    }

    @Override
    public void close() throws IOException {
        jar.stop();
        watcher.close();
    }
}
