package io.kubepods.agent.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.kubepods.Diagnosed;
import io.kubepods.SimulatedNode;
import io.kubepods.agent.kubernetes.pods.ApiResponses;
import io.kubepods.agent.kubernetes.pods.PodsFile;
import io.kubepods.agent.metrics.NodeMetrics;
import io.kubepods.agent.server.access.WebSecurity;
import io.kubepods.agent.server.http.HttpServer;
import io.kubepods.agent.server.http.ListenAddress;
import io.kubepods.agent.server.http.Response;
import io.kubepods.agent.server.http.ServerSecurity;
import io.kubepods.agent.state.StateFile;
import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.Fixtures;
import io.kubepods.agent.view.ExplainText;
import io.kubepods.agent.view.PodSearch;
import io.kubepods.agent.view.ProblemText;
import io.kubepods.agent.view.ReportJson;
import io.kubepods.diagnosis.report.PodReport;
import io.kubepods.diagnosis.report.reporter.IncidentReporter;
import io.kubepods.linux.cgroup.CgroupName;
import io.kubepods.linux.kernel.Errno;
import io.kubepods.linux.kernel.KernelFiles;
import io.kubepods.linux.kernel.PosixFiles;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSource;
import io.kubepods.oom.state.OomState;
import io.kubepods.sampler.NodeSampler;
import io.kubepods.sampler.SavedState;
import io.kubepods.termination.Termination;
import io.kubepods.termination.Terminations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;

/** Code that reads untrusted bytes, and the checks that must hold for any input. */
enum FuzzTarget {
    /** A file of a cgroup or process. Two bytes select the read whose result is replaced, the rest is the content. */
    NODE_FILES {
        @Override
        List<byte[]> seeds() throws IOException {
            List<byte[]> seeds = new ArrayList<>();
            AtomicInteger reads = new AtomicInteger();
            scrape(posix -> (file, offset, into) -> {
                int length = posix.read(file, offset, into);
                int read = reads.getAndIncrement();
                if (length >= 0 && read % 7 == 0) {
                    byte[] seed = Arrays.copyOf(new byte[] {(byte) (read >> 8), (byte) read}, 2 + length);
                    System.arraycopy(into, 0, seed, 2, length);
                    seeds.add(seed);
                }
                return length;
            });
            return seeds;
        }

        @Override
        void run(byte[] input) throws IOException {
            if (input.length < 2) {
                return;
            }
            int lie = ((input[0] & 0xff) << 8) | (input[1] & 0xff);
            AtomicInteger reads = new AtomicInteger();
            String text = scrape(posix -> (file, offset, into) -> {
                int read = reads.getAndIncrement();
                if (read != lie || input.length - 2 >= into.length) {
                    return posix.read(file, offset, into);
                }
                posix.close(file);
                System.arraycopy(input, 2, into, 0, input.length - 2);
                return input.length - 2;
            });
            Exposition.parse(text);
        }

        private String scrape(Function<PosixFiles, KernelFiles> files) throws IOException {
            SimulatedNode.SamplerBuilder builder = NODE.samplerBuilder();
            try (NodeSampler sampler =
                    builder.files(_ -> files.apply(builder.posix)).build(pods())) {
                sampler.tick();
                return metrics(sampler);
            }
        }
    },

    /** Records of the kernel log, separated by zero bytes. */
    KERNEL_LOG {
        @Override
        List<byte[]> seeds() {
            String container = "/kubepods.slice/kubepods-burstable.slice/kubepods-burstable-pod"
                    + "afaabe05_b542_4045_b364_ef3247016bb1.slice/cri-containerd-" + "4".repeat(64) + ".scope";
            return bytes(
                    "6,392,4393760,-;oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),cpuset=x,mems_allowed=0,"
                            + "oom_memcg=" + container + ",task_memcg=" + container
                            + ",task=hog,pid=157,uid=0\n\0"
                            + "3,393,4393800,-;Memory cgroup out of memory: Killed process 157 (hog)"
                            + " total-vm:33860kB, anon-rss:32384kB, file-rss:41kB, shmem-rss:384kB, UID:1000"
                            + " pgtables:104kB oom_score_adj:992\n\0"
                            + "6,394,4393900,-;Tasks in " + container + " are going to be killed due to"
                            + " memory.oom.group set\n",
                    "4,391,4393700,-;java invoked oom-killer: gfp_mask=0xcc0(GFP_KERNEL), order=0, oom_score_adj=992\n\0"
                            + "6,391,4393710,-;memory: usage 32768kB, limit 32768kB, failcnt 21\n\0"
                            + "6,391,4393720,-;Memory cgroup stats for " + container + ":\n\0"
                            + "6,391,4393730,-;anon 33161216\n SUBSYSTEM=cpu\n DEVICE=+cpu:1\n",
                    "3,1,2,-;Out of memory: Killed process 1 (a) total-vm:1kB\n");
        }

        @Override
        void run(byte[] input) {
            try (NodeSampler sampler = NODE.sampler(PodSource.NONE)) {
                int[] at = {0};
                sampler.settings().watch(into -> {
                    if (at[0] >= input.length) {
                        return -Errno.EAGAIN;
                    }
                    int end = at[0];
                    while (end < input.length && input[end] != 0) {
                        end++;
                    }
                    int length = Math.min(end - at[0], into.length);
                    System.arraycopy(input, at[0], into, 0, length);
                    at[0] = end + 1;
                    return length;
                });
                for (int tick = 0; tick < 4; tick++) {
                    sampler.tick();
                }
                for (Termination kill : sampler.terminations(all -> all.log().kills())) {
                    isOneLine(IncidentReporter.killLine(kill));
                }
                ReportJson.indented(Diagnosed.reports(sampler).ooms());
            }
        }
    },

    /** A cgroup's path, as in /proc/PID/cgroup and the kernel log. */
    CGROUP_PATHS {
        @Override
        List<byte[]> seeds() throws IOException {
            List<Path> directories = new ArrayList<>();
            for (Path node : Fixtures.nodes()) {
                try (Stream<Path> paths = Files.walk(node.resolve("sys/fs/cgroup"))) {
                    paths.filter(Files::isDirectory).forEach(directories::add);
                }
            }
            return directories.stream()
                    .map(path -> path.toString().replaceFirst(".*?/cgroup(/|$)", "/"))
                    .filter(path -> path.contains("pod"))
                    .sorted()
                    .map(path -> path.getBytes(UTF_8))
                    .toList();
        }

        @Override
        void run(byte[] input) {
            String path = new String(input, UTF_8);
            for (CgroupName name : List.of(CgroupName.ofPath(path), CgroupName.ownerOf(path))) {
                String uid = name.podUid();
                String id = name.containerId();
                check(uid == null || uid.matches("[0-9a-f-]{32,36}"), () -> path + " has the uid " + uid);
                check(id == null || id.matches("[0-9a-f]{64}"), () -> path + " has the id " + id);
            }
        }
    },

    /** The pods file, in JSON or YAML, and answers of the API server. */
    PODS_FILE {
        @Override
        List<byte[]> seeds() throws IOException {
            List<byte[]> seeds = new ArrayList<>();
            for (String node : List.of("worked-examples", "names", "crio-crun")) {
                seeds.add(Files.readAllBytes(Fixtures.podsFile(Fixtures.node(node))));
            }
            return seeds;
        }

        @Override
        void run(byte[] input) throws IOException {
            for (String name : List.of("pods.json", "pods.yaml")) {
                Path file = Files.write(directory().resolve(name), input);
                try {
                    new PodsFile(file, "", Set.of())
                            .all()
                            .forEach(pod -> check(!pod.uid().isEmpty(), pod::name));
                } catch (IOException e) {
                    isOneLine(String.valueOf(e.getMessage()));
                }
            }
        }
    },

    /** Pods and a node from the API server, and everything that the agent serves from them. */
    API_SERVER {
        @Override
        List<byte[]> seeds() throws IOException {
            List<byte[]> seeds = new ArrayList<>();
            for (String node : List.of("kind", "worked-examples", "static-pods", "odd")) {
                seeds.add(ApiResponses.of(Fixtures.podsFile(Fixtures.node(node))));
            }
            return seeds;
        }

        @Override
        void run(byte[] input) throws IOException, InterruptedException {
            PodSource pods = ApiResponses.read(input);
            Path node = Fixtures.node("kind"); // few cgroups, because reading them takes most of the time
            try (NodeSampler sampler = Diagnosed.node(node).sampler(pods)) {
                sampler.tick();
                Exposition.parse(metrics(sampler));
                for (Pod pod : pods.all()) {
                    String name = pod.namespace() + "/" + pod.name();
                    try {
                        PodReport report = PodSearch.explain(Diagnosed.of(sampler), name);
                        check(!ExplainText.of(report, ProblemText.MAX_COLUMNS).isEmpty(), report::toString);
                    } catch (PodSearch.NotFoundException _) { // the pod has no cgroup
                    }
                }
            }
        }
    },

    /** The state file of an earlier agent. */
    STATE_FILE {
        @Override
        List<byte[]> seeds() throws IOException {
            return List.of(
                    "{\"version\":1,\"ooms\":{\"bootId\":\"b\",\"logPosition\":1,\"pods\":[],\"slices\":{}}}"
                            .getBytes(UTF_8),
                    written());
        }

        private byte[] written() throws IOException {
            StateFile file = stateFile();
            try (NodeSampler sampler = NODE.sampler(pods())) {
                sampler.tick();
                OomState state = new SavedState(sampler).takeOoms("b");
                check(
                        state != null
                                && file.write(
                                        new StateFile.State(
                                                state,
                                                sampler.terminations(
                                                        all -> all.log().save())),
                                        1),
                        () -> "nothing is written");
            }
            return Files.readAllBytes(directory().resolve("state.json"));
        }

        private StateFile stateFile() throws IOException {
            Path random = Files.createDirectories(directory().resolve("proc/sys/kernel/random"));
            Files.writeString(random.resolve("boot_id"), "b\n");
            return StateFile.open(directory().resolve("state.json"), directory().resolve("proc"));
        }

        @Override
        void run(byte[] input) throws IOException {
            StateFile file = stateFile();
            Files.write(directory().resolve("state.json"), input);
            Optional<StateFile.State> read = file.read();
            if (read.isEmpty()) {
                return;
            }
            try (NodeSampler sampler = NODE.sampler(pods())) {

                sampler.terminations(Terminations::log).restore(read.get().terminations(), 0);
                new SavedState(sampler).restore(read.get().ooms());
                sampler.tick();
                sampler.tick();
                Exposition.parse(metrics(sampler))
                        .forEach(sample -> check(
                                !sample.name().contains("_oom_")
                                        || sample.name().contains("score")
                                        || sample.value() >= 0,
                                sample::toString));
            }
        }
    },

    WEB_CONFIG {
        @Override
        List<byte[]> seeds() {
            return bytes(
                    "tls_server_config: {cert_file: a, key_file: b, min_version: TLS13, cipher_suites: [x]}\n",
                    "basic_auth_users: {p: $2y$04$X0h1gDsPszWURQaxFh.zoubFi6DXncSjhoQNJgRrnGs7EsimhC7zG}",
                    "auth_excluded_paths: [/healthz]",
                    "http_server_config: {http2: false, headers: {X-Frame-Options: deny}}\n");
        }

        @Override
        void run(byte[] input) throws IOException {
            Path file = Files.write(directory().resolve("web.yaml"), input);
            try {
                new WebSecurity(null, file, Runnable::run).refresh();
            } catch (IOException e) {
                isOneLine(String.valueOf(e.getMessage()));
            }
        }
    },

    /** The bytes of a client that then closes its side of the connection. */
    HTTP {
        @Override
        List<byte[]> seeds() {
            return bytes(
                    "GET /a?x=1&x=2 HTTP/1.1\r\nHost: h\r\nAccept-Encoding: gzip;q=0.5, *\r\nConnection: close\r\n\r\n",
                    "HEAD / HTTP/1.0\r\nAccept: application/openmetrics-text; version=1.0.0; q=0.3, */*\r\n\r\n",
                    "POST /a HTTP/1.1\r\nHost: h\r\nTransfer-Encoding: chunked\r\n\r\n3\r\nabc\r\n0\r\n\r\n",
                    "GET /a HTTP/1.1\r\nHost: h\r\nContent-Length: 3\r\nExpect: 100-continue\r\n\r\nabcGET /a HTTP/1.1\r\n\r\n");
        }

        @Override
        void run(byte[] input) throws IOException {
            try (Socket socket = new Socket(
                    InetAddress.getLoopbackAddress(), server().address().getPort())) {
                try {
                    socket.getOutputStream().write(input);
                    socket.shutdownOutput();
                    byte[] answer = socket.getInputStream().readAllBytes();
                    check(
                            answer.length == 0 || new String(answer, ISO_8859_1).startsWith("HTTP/1."),
                            () -> new String(answer, ISO_8859_1));
                } catch (SocketException _) {
                    // The server may reset the connection. It must answer the next one.
                }
            }
        }
    };

    private static final SimulatedNode NODE = Diagnosed.node(Fixtures.node("kubeadm"));
    private static final List<PodSource> PODS = new ArrayList<>();
    private static final List<Path> MADE = new ArrayList<>();
    private static final List<HttpServer> STARTED = new ArrayList<>();

    /** Valid inputs, and some that are almost valid. */
    abstract List<byte[]> seeds() throws IOException;

    /** @throws IOException for errors that the input did not cause */
    abstract void run(byte[] input) throws IOException, InterruptedException;

    /** Read only once, because it takes longer than an input. */
    private static synchronized PodSource pods() throws IOException {
        if (PODS.isEmpty()) {
            PODS.add(Fixtures.pods(NODE.root));
        }
        return PODS.getFirst();
    }

    private static String metrics(NodeSampler sampler) throws IOException {
        return Exposition.text(new NodeMetrics(Diagnosed.of(sampler)));
    }

    private static List<byte[]> bytes(String... texts) {
        return Stream.of(texts).map(text -> text.getBytes(UTF_8)).toList();
    }

    /** A temporary directory of this process. */
    private static synchronized Path directory() throws IOException {
        if (MADE.isEmpty()) {
            Path made = Files.createTempDirectory("kubepods-fuzz");
            MADE.add(made);
            Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(made)));
        }
        return MADE.getFirst();
    }

    /** Shared by all inputs until the process ends. */
    private static synchronized HttpServer server() throws IOException {
        if (STARTED.isEmpty()) {
            STARTED.add(HttpServer.start(
                    ListenAddress.parse("127.0.0.1:0"),
                    Map.of("/a", request -> Response.text(200, request.query().toString())),
                    ServerSecurity.NONE));
        }
        return STARTED.getFirst();
    }

    private static void delete(Path directory) {
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path path : all.sorted((a, b) -> b.compareTo(a)).toList()) {
                Files.delete(path);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void check(boolean holds, java.util.function.Supplier<String> what) {
        if (!holds) {
            throw new AssertionError(what.get());
        }
    }

    private static void isOneLine(String sentence) {
        check(sentence.length() > 10 && sentence.chars().noneMatch(c -> c < ' '), () -> "\"" + sentence + "\"");
    }
}
