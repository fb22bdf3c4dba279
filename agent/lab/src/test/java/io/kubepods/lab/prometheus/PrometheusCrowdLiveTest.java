package io.kubepods.lab.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.Exposition.Sample;
import io.kubepods.agent.support.RunningJar;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * 50 clients scrape an agent with 100 pods once a second, 30 times. Meanwhile 1,000 other connections send nothing or half a request, and
 * 100 read very slowly. A JVM with little memory must answer every scrape completely.
 */
@Isolated("it keeps all CPUs busy")
class PrometheusCrowdLiveTest {
    private static final int SCRAPERS = 50;
    private static final int IDLE = 1_000;
    private static final int SLOW = 100;
    private static final int SCRAPES = 30;
    private static final String ACCEPT = "text/plain;version=0.0.4;q=0.5,*/*;q=0.1";

    /** The uncompressed responses of 100 slow clients would need twice as much memory. */
    private static final String MEMORY = "-Xmx96m -XX:MaxDirectMemorySize=64m";

    @TempDir
    private Path directory;

    private final AtomicLong ended = new AtomicLong();
    private final CountDownLatch scraping = new CountDownLatch(SCRAPERS * SCRAPES);

    @Test
    void everyScrapeIsWhole() throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        try (HundredPods node = new HundredPods(directory);
                RunningJar jar = RunningJar.startWith(MEMORY, node.flags())) {
            scrape(HttpClient.newHttpClient(), jar.port(), false);
            List<Future<?>> crowd = new ArrayList<>();
            crowd.add(threads.submit(() -> idle(jar.port())));
            for (int i = 0; i < SLOW; i++) {
                int after = SCRAPERS * SCRAPES / 2 * i / SLOW; // so that no two of them get the same cached page
                crowd.add(threads.submit(() -> readSlowly(jar.port(), after)));
            }
            List<Future<List<Long>>> scrapers = new ArrayList<>();
            for (int i = 0; i < SCRAPERS; i++) {
                int number = i;
                scrapers.add(threads.submit(() -> scrapeOnceASecond(jar.port(), number)));
            }
            List<Long> millis = new ArrayList<>();
            for (Future<List<Long>> scraper : scrapers) {
                millis.addAll(scraper.get());
            }
            for (Future<?> one : crowd) {
                one.get();
            }
            Collections.sort(millis);
            System.out.printf(
                    "%d scrapes by %d scrapers, all whole: median %d ms, p99 %d ms, longest %d ms; %s; %d times a slow"
                            + " or idle connection was ended%n",
                    millis.size(),
                    SCRAPERS,
                    millis.get(millis.size() / 2),
                    millis.get(millis.size() * 99 / 100),
                    millis.getLast(),
                    Files.readAllLines(Path.of("/proc/" + jar.pid() + "/status")).stream()
                            .filter(line -> line.startsWith("VmHWM"))
                            .findFirst()
                            .orElse(""),
                    ended.get());
            assertTrue(ended.get() > 0, "there were more connections than the server has room for");
            assertTrue(node.hasGoneOn());
        } finally {
            threads.shutdownNow();
        }
    }

    private boolean isOver() {
        return scraping.getCount() == 0 || Thread.currentThread().isInterrupted();
    }

    /** Keeps this many connections open, and reconnects if one is closed. */
    private void idle(int port) {
        List<Socket> idle = new ArrayList<>();
        while (!isOver()) {
            try {
                while (idle.size() < IDLE && !isOver()) {
                    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
                    idle.add(socket);
                    if (idle.size() % 2 == 0) {
                        socket.getOutputStream().write("GET /metrics HTTP/1.1\r\nHost: ".getBytes(UTF_8));
                    }
                }
                for (Socket socket : List.copyOf(idle)) {
                    socket.setSoTimeout(1);
                    if (isEnded(socket)) {
                        idle.remove(socket);
                        socket.close();
                        ended.incrementAndGet();
                    }
                }
            } catch (IOException _) {
                ended.incrementAndGet();
            }
        }
        for (Socket socket : idle) {
            try {
                socket.close();
            } catch (IOException _) {
                // the test is over
            }
        }
    }

    private static boolean isEnded(Socket socket) {
        try {
            return socket.getInputStream().read() < 0;
        } catch (java.net.SocketTimeoutException _) {
            return false;
        } catch (IOException _) {
            return true;
        }
    }

    /**
     * Requests an uncompressed page, and reads 100 bytes of it each second.
     *
     * @param after number of scrapes before it starts
     */
    private void readSlowly(int port, int after) {
        while (scraping.getCount() > SCRAPERS * SCRAPES - after && !isOver()) {
            pause();
        }
        while (!isOver()) {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                socket.setReceiveBufferSize(1_024);
                socket.getOutputStream().write("GET /metrics HTTP/1.1\r\nHost: here\r\n\r\n".getBytes(UTF_8));
                InputStream in = socket.getInputStream();
                while (!isOver() && in.read(new byte[10]) >= 0) {
                    pause();
                }
                if (!isOver()) {
                    ended.incrementAndGet();
                }
            } catch (IOException _) {
                ended.incrementAndGet();
            }
        }
    }

    private static void pause() {
        LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
    }

    private List<Long> scrapeOnceASecond(int port, int number) throws IOException, InterruptedException {
        HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        List<Long> millis = new ArrayList<>();
        while (millis.size() < SCRAPES) {
            long begin = System.nanoTime();
            scrape(client, port, number % 2 == 0);
            scraping.countDown();
            long took = System.nanoTime() - begin;
            millis.add(Duration.ofNanos(took).toMillis());
            LockSupport.parkNanos(Math.max(0, Duration.ofSeconds(1).toNanos() - took));
        }
        return millis;
    }

    private static void scrape(HttpClient client, int port, boolean isCompressed)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/metrics"))
                .header("Accept", ACCEPT);
        if (isCompressed) {
            request.header("Accept-Encoding", "gzip");
        }
        HttpResponse<byte[]> response = client.send(request.build(), BodyHandlers.ofByteArray());
        assertEquals(200, response.statusCode(), () -> new String(response.body(), UTF_8));
        byte[] body = isCompressed
                ? new GZIPInputStream(new ByteArrayInputStream(response.body())).readAllBytes()
                : response.body();
        assertWhole(Exposition.parse(new String(body, UTF_8)));
    }

    /** Checks that all containers are there, and that the values of each belong together: usage is the sum of user and system time. */
    private static void assertWhole(List<Sample> samples) {
        Map<String, Double> parts = new HashMap<>();
        Map<String, Double> usage = new HashMap<>();
        for (Sample sample : samples) {
            String of = sample.label("pod") + "/" + sample.label("container");
            switch (sample.name()) {
                case "kubepods_container_cpu_user_seconds_total", "kubepods_container_cpu_system_seconds_total" ->
                    parts.merge(of, sample.value(), Double::sum);
                case "kubepods_container_cpu_usage_seconds_total" -> usage.put(of, sample.value());
                default -> {}
            }
        }
        assertEquals(
                List.of(),
                usage.keySet().stream()
                        .filter(of -> !of.matches("pod-[0-9]+/(api|sidecar)"))
                        .toList());
        assertEquals(2 * HundredPods.PODS, usage.size());
        usage.forEach((of, value) -> assertEquals(value, parts.getOrDefault(of, -1.0), 1e-6, of));
    }
}
