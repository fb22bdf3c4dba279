package io.kubepods.plugin.fetch;

import io.kubepods.agent.client.AgentAnswer;
import io.kubepods.agent.client.AgentLogin;
import io.kubepods.agent.client.HttpExchange.Reply;
import io.kubepods.agent.view.Routes;
import io.kubepods.plugin.fetch.AgentFinder.AgentPod;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/** Asks the agents of many nodes, a limited number at a time. */
public final class Agents {
    private static final int AT_ONCE = 32;

    public interface Progress {
        void show(int done, int all);
    }

    /** Runs on several threads at once. */
    public interface Question {
        void ask(String node, Connection agent) throws IOException, InterruptedException;
    }

    public interface Transport {
        /** Returns a response with the status 200 or 404. */
        Reply get(AgentPod agent, String path) throws IOException, InterruptedException;
    }

    public interface Connection {
        /** Returns a response with the status 200 or 404. */
        Reply get(String path) throws IOException, InterruptedException;

        default <T extends Record> T report(String path, Class<T> type) throws IOException, InterruptedException {
            return ask(path, type).required();
        }

        default <T extends Record> Optional<T> find(String path, Class<T> type)
                throws IOException, InterruptedException {
            return ask(path, type).report();
        }

        default <T extends Record> AgentAnswer<T> ask(String path, Class<T> type)
                throws IOException, InterruptedException {
            return AgentAnswer.read(get(path), type);
        }
    }

    private final ObjectSource cluster;
    private final AgentFinder finder;
    private final Transport transport;
    private final Progress progress;

    public Agents(Cluster cluster, AgentFinder finder, AgentLogin login, Duration timeout, Progress progress) {
        this(cluster, finder, new AgentConnector(cluster.api, login, timeout)::get, progress);
    }

    public Agents(ObjectSource cluster, AgentFinder finder, Transport transport, Progress progress) {
        this.cluster = cluster;
        this.finder = finder;
        this.progress = progress;
        this.transport = transport;
    }

    public Coverage askAll(Question question) throws IOException, InterruptedException {
        Map<String, AgentPod> agents = finder.find(cluster, "");
        Set<String> nodes = new TreeSet<>(agents.keySet());
        Set<String> unsupported = new TreeSet<>();
        try {
            cluster.nodes()
                    .forEach((name, node) ->
                            (node.canRunAgent() || agents.containsKey(name) ? nodes : unsupported).add(name));
        } catch (Cluster.ForbiddenException e) {
            return ask(nodes, agents, question).with("Nodes without an agent are not counted. " + e.getMessage());
        }
        Coverage coverage = ask(nodes, agents, question);
        return unsupported.isEmpty()
                ? coverage
                : coverage.with(
                        "Windows and virtual nodes have no agent, and are not included: " + unsupported.size() + ".");
    }

    public Coverage ask(Set<String> nodes, Question question) throws IOException, InterruptedException {
        return ask(
                nodes,
                nodes.isEmpty()
                        ? Map.of()
                        : finder.find(
                                cluster, nodes.size() == 1 ? nodes.iterator().next() : ""),
                question);
    }

    private Coverage ask(Set<String> nodes, Map<String, AgentPod> agents, Question question)
            throws InterruptedException {
        Map<String, String> unanswered = new ConcurrentSkipListMap<>();
        ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE, new DefaultThreadFactory("ask", true));
        CompletionService<String> done = new ExecutorCompletionService<>(nodes.size() == 1 ? Runnable::run : threads);
        List<String> ordered = new ArrayList<>(nodes);
        ordered.sort(Comparator.comparing(
                node -> agents.containsKey(node) && agents.get(node).isReady())); // likely timeouts first
        try {
            for (String node : ordered) {
                var unused = done.submit(() -> {
                    try {
                        Connection agent = connection(agents.get(node));
                        question.ask(node, path -> {
                            Reply reply = agent.get(path);
                            reply.headers().getAll(Routes.INCOMPLETE).forEach(gap -> unanswered.put(node, gap));
                            return reply;
                        });
                    } catch (IOException e) {
                        unanswered.put(node, String.valueOf(e.getMessage()));
                    }
                    return node;
                });
            }
            for (int i = 0; i < nodes.size(); i++) {
                progress.show(i, nodes.size());
                done.take().get();
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
        } finally {
            threads.shutdownNow();
            progress.show(nodes.size(), nodes.size());
        }
        return new Coverage(nodes.size(), unanswered, List.of());
    }

    /** An agent's pod. */
    public record Member(String namespace, String daemonSet, String uid, String created, boolean isReady) {}

    public List<Member> members() throws IOException, InterruptedException {
        return finder.find(cluster, "").values().stream()
                .map(pod -> new Member(pod.namespace(), pod.daemonSet(), pod.uid(), pod.created(), pod.isReady()))
                .toList();
    }

    public Connection connect(String node) throws IOException, InterruptedException {
        return connection(finder.find(cluster, node).get(node));
    }

    private Connection connection(@Nullable AgentPod agent) throws IOException {
        if (agent == null) {
            throw new IOException("no agent runs there");
        }
        return path -> transport.get(agent, path);
    }
}
