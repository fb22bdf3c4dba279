package io.kubepods.agent.kubernetes.kube;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.io.InputStream;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A response with the JDK's stream as its body. fabric8's own stream (8.0.0) copies one byte at a time. */
record StreamedResponse(HttpResponse<?> head, InputStream body) {
    /** Passes the JDK stream's requests for more data to fabric8's body. */
    private record Demand(AsyncBody source) implements Flow.Subscription {
        @Override
        public void request(long chunks) {
            for (long i = 0; i < chunks; i++) {
                source.consume();
            }
        }

        @Override
        public void cancel() {
            source.cancel();
        }
    }

    /** Sends the request, and waits up to the timeout for the status and the headers. */
    static StreamedResponse send(HttpClient client, HttpRequest request, Duration timeout)
            throws ExecutionException, TimeoutException, InterruptedException {
        BodySubscriber<InputStream> stream = BodySubscribers.ofInputStream();
        var pendingHead = client.consumeBytes(request, (buffers, _) -> stream.onNext(buffers));
        HttpResponse<AsyncBody> head;
        try {
            head = pendingHead.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } finally {
            pendingHead.cancel(true);
        }
        stream.onSubscribe(new Demand(head.body()));
        var _ = head.body().done().whenComplete((_, failure) -> {
            if (failure == null) {
                stream.onComplete();
            } else {
                stream.onError(failure);
            }
        });
        return new StreamedResponse(head, stream.getBody().toCompletableFuture().join());
    }
}
