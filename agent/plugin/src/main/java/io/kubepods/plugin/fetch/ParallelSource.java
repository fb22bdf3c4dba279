package io.kubepods.plugin.fetch;

import io.kubepods.agent.server.http.Request;
import io.kubepods.plugin.objects.Api;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Fetches the lists that collectors announce in parallel, and caches them for one answer of the plugin. A failed request throws only when its
 * list is read.
 */
public final class ParallelSource implements ObjectSource, AutoCloseable {
    /** The limit exists because each request takes a connection. */
    private static final int MAX_PARALLEL_REQUESTS = 8;

    private static final String BY_NAME = "metadata.name=";

    private record Query(String resource, String namespace, String labels, String fields) {}

    private final ObjectSource cluster;
    private final ExecutorService threads = Executors.newFixedThreadPool(MAX_PARALLEL_REQUESTS, ParallelSource::daemon);
    private final Map<Query, Future<List<JsonNode>>> lists = new HashMap<>();
    private final Map<Query, Future<List<JsonNode>>> filtered = new HashMap<>(); // each serves only one read
    private final Map<String, Future<Boolean>> installed = new HashMap<>();

    private @Nullable Runnable whileWaiting;

    /** Wraps a source. {@code whileWaiting} runs once on the caller's thread, before it first waits for a response. */
    public ParallelSource(ObjectSource cluster, Runnable whileWaiting) {
        this.cluster = cluster;
        this.whileWaiting = whileWaiting;
    }

    private static Thread daemon(Runnable task) {
        Thread thread = new Thread(task, "fetch");
        thread.setDaemon(true);
        return thread;
    }

    @Override
    public void announce(String resource, String namespace, String labels, String fields) {
        lists.computeIfAbsent(new Query(resource, namespace, labels, fields), query -> start(query, _ -> true));
    }

    @Override
    public void announce(
            String resource, String namespace, String labels, String fields, Predicate<JsonNode> isNeeded) {
        filtered.computeIfAbsent(new Query(resource, namespace, labels, fields), query -> start(query, isNeeded));
    }

    private Future<List<JsonNode>> start(Query query, Predicate<JsonNode> isNeeded) {
        return threads.submit(() -> {
            List<JsonNode> found = new ArrayList<>();
            cluster.list(query.resource, query.namespace, query.labels, query.fields, json -> {
                if (isNeeded.test(json)) {
                    found.add(json);
                }
            });
            return found;
        });
    }

    @Override
    public void announceCustom(String resource) {
        installed.computeIfAbsent(resource, _ -> threads.submit(() -> cluster.mayHave(resource)));
    }

    @Override
    public boolean mayHave(String resource) throws IOException, InterruptedException {
        Future<Boolean> announced = installed.get(resource);
        return announced == null ? cluster.mayHave(resource) : await(announced);
    }

    /** Serves the list from what was prefetched, if possible. Any other list may be huge, so it is streamed. */
    @Override
    public void list(String resource, String namespace, String labels, String fields, Consumer<JsonNode> items)
            throws IOException, InterruptedException {
        Query query = new Query(resource, namespace, labels, fields);
        Future<List<JsonNode>> announced = filtered.containsKey(query) ? filtered.remove(query) : lists.get(query);
        Optional<JsonNode> known =
                announced == null && fields.startsWith(BY_NAME) ? findInFetchedList(query) : Optional.empty();
        if (announced != null) {
            await(announced).forEach(items);
        } else if (known.isPresent()) {
            items.accept(known.get());
        } else {
            cluster.list(resource, namespace, labels, fields, items);
        }
    }

    /** Finds one object in a list by labels, such as a ReplicaSet among those of its Deployment. */
    private Optional<JsonNode> findInFetchedList(Query byName) throws IOException, InterruptedException {
        for (Map.Entry<Query, Future<List<JsonNode>>> each : lists.entrySet()) {
            Query other = each.getKey();
            if (other.resource.equals(byName.resource)
                    && other.namespace.equals(byName.namespace)
                    && !other.labels.isEmpty()) {
                return await(each.getValue()).stream()
                        .filter(json -> byName.fields.equals(BY_NAME + Api.name(json)))
                        .findFirst();
            }
        }
        return Optional.empty();
    }

    /** Returns a source of logs that prefetches the announced ones. */
    public LogSource logs(LogSource source) {
        Map<LogSource.Request, Future<byte[]>> tails = new HashMap<>();
        return new LogSource() {
            @Override
            public void announce(Request request) {
                tails.computeIfAbsent(request, _ -> threads.submit(() -> source.tail(request)));
            }

            @Override
            public byte[] tail(Request request) throws IOException, InterruptedException {
                Future<byte[]> announced = tails.remove(request);
                return announced == null ? source.tail(request) : await(announced);
            }
        };
    }

    private <T> T await(Future<T> response) throws IOException, InterruptedException {
        if (whileWaiting != null) {
            whileWaiting.run();
            whileWaiting = null;
        }
        try {
            return response.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            throw e.getCause() instanceof RuntimeException bug ? bug : new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
