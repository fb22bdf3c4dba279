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
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Asks the agents of many nodes, a limited number at a time. In a large cluster, the largest cost is the TLS handshake for each agent. */
public final class Agents {
    private static final int PARALLELISM = 32;

    static final String NO_AGENT = "no agent runs there";

    /** Shows how many nodes are done. Is called on the asking thread after each answer, and each second. */
    public interface Progress {
        void show(int done, int all);
    }

    /** Sends a command's requests to the agent of one node. Runs on several threads at once. */
    public interface Question {
        void ask(String node, Connection agent) throws IOException, InterruptedException;
    }

    /** Sends a request to any agent. */
    public interface Transport {
        /** Returns a response with the status 200 or 404. */
        Reply get(AgentPod agent, String path) throws IOException, InterruptedException;
    }

    /** Sends requests to one agent. */
    public interface Connection {
        /** Returns a response with the status 200 or 404. */
        Reply get(String path) throws IOException, InterruptedException;

        default <T extends Record> T report(String path, Class<T> type) throws IOException, InterruptedException {
            return AgentAnswer.read(get(path), type);
        }

        /** Like {@link #report}, but returns empty if the agent does not have the report. */
        default <T extends Record> Optional<T> find(String path, Class<T> type)
                throws IOException, InterruptedException {
            return AgentAnswer.find(get(path), type);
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

    /** Returns a copy that also reports its progress to {@code first}. */
    Agents withProgress(Progress first) {
        return new Agents(cluster, finder, transport, (done, all) -> {
            first.show(done, all);
            progress.show(done, all);
        });
    }

    /** Asks the agents of all nodes. If no agent is found, the result has a {@link Coverage#error}. */
    public Coverage askAll(Question question) throws InterruptedException {
        try {
            return finder.isOff() ? Coverage.withoutAgents(Set.of(), null) : askEachNode(question);
        } catch (IOException e) {
            return Coverage.withoutAgents(Set.of(), String.valueOf(e.getMessage()));
        }
    }

    private Coverage askEachNode(Question question) throws IOException, InterruptedException {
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
        return ask(nodes, agents, question).withVirtualNodes(List.copyOf(unsupported));
    }

    /** Starts to look for the agents of these nodes. */
    void announce(Set<String> nodes) {
        if (!finder.isOff() && !nodes.isEmpty()) {
            finder.announce(cluster, onlyNode(nodes));
        }
    }

    private static String onlyNode(Set<String> nodes) {
        return nodes.size() == 1 ? nodes.iterator().next() : "";
    }

    /** Returns a copy that looks for the agents' pods in this source. */
    public Agents foundThrough(ObjectSource other) {
        return new Agents(other, finder, transport, progress);
    }

    /** Asks the agents of these nodes. If no agent is found, the result has a {@link Coverage#error}. */
    public Coverage ask(Set<String> nodes, Question question) throws InterruptedException {
        if (finder.isOff()) {
            return Coverage.withoutAgents(nodes, /* error= */ null);
        }
        try {
            return ask(nodes, nodes.isEmpty() ? Map.of() : finder.find(cluster, onlyNode(nodes)), question);
        } catch (IOException e) {
            return Coverage.withoutAgents(nodes, String.valueOf(e.getMessage()));
        }
    }

    private Coverage ask(Set<String> nodes, Map<String, AgentPod> agents, Question question)
            throws InterruptedException {
        Map<String, String> unanswered = new ConcurrentSkipListMap<>();
        ExecutorService threads = Executors.newFixedThreadPool(PARALLELISM, new DefaultThreadFactory("ask", true));
        CompletionService<String> tasks = new ExecutorCompletionService<>(nodes.size() == 1 ? Runnable::run : threads);
        List<String> ordered = new ArrayList<>(nodes);
        ordered.sort(Comparator.comparing(
                node -> agents.containsKey(node) && agents.get(node).isReady())); // likely timeouts first
        try {
            for (String node : ordered) {
                var _ = tasks.submit(() -> {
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
            await(tasks, nodes.size());
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
        } finally {
            threads.shutdownNow();
            progress.show(nodes.size(), nodes.size());
        }
        return new Coverage(nodes.size(), unanswered, List.of(), null);
    }

    private void await(CompletionService<String> answers, int all) throws InterruptedException, ExecutionException {
        int done = 0;
        while (done < all) {
            progress.show(done, all);
            Future<String> next = answers.poll(1, TimeUnit.SECONDS);
            if (next != null) {
                next.get();
                done++;
            }
        }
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
            throw new IOException(NO_AGENT);
        }
        return path -> transport.get(agent, path);
    }
}
