package io.kubepods.agent.server.access;

import io.kubepods.agent.kubernetes.kube.ApiClient;
import io.kubepods.agent.server.http.Authenticator;
import io.kubepods.agent.server.http.ServerSecurity;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TLS and authorization from the flags: the web config file, the API server, both, or neither. The file and those that it names are read
 * again when they change. If they are invalid, the previous configuration stays active.
 *
 * <p>A change never switches off TLS or passwords, because a half-written or empty file may be valid too. This needs a restart.
 *
 * <p>The server's event loop calls this class, and the file thread reloads. Any thread may read the metrics.
 */
public final class WebSecurity implements ServerSecurity {
    private static final Logger log = LoggerFactory.getLogger(WebSecurity.class);
    private static final long CHECK_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final Duration REVIEW_TIMEOUT = Duration.ofSeconds(5);

    private final @Nullable KubernetesAuthenticator kubernetes;
    private final @Nullable Path file;
    private final LongSupplier nanos;
    private final Executor fileThread;
    private WatchedFiles files = new WatchedFiles();
    private volatile WebConfig config = WebConfig.NONE;
    private long checkedAtNanos;
    private volatile long configErrors;
    private volatile boolean isConfigRejected;

    /**
     * Authorizes requests by the API server and the web config file. Either may be null.
     *
     * @param fileThread looks for changes of the files, one task at a time
     */
    public WebSecurity(@Nullable ApiClient api, @Nullable Path file, Executor fileThread) throws IOException {
        this(
                api == null ? null : new KubernetesAuthenticator(api, System::nanoTime, REVIEW_TIMEOUT),
                file,
                fileThread,
                System::nanoTime);
    }

    WebSecurity(
            @Nullable KubernetesAuthenticator kubernetes, @Nullable Path file, Executor fileThread, LongSupplier nanos)
            throws IOException {
        this.kubernetes = kubernetes;
        this.file = file;
        this.fileThread = fileThread;
        this.nanos = nanos;
        if (file != null) {
            read(file);
        }
        checkedAtNanos = nanos.getAsLong();
    }

    /** Reads the file, and makes it the active configuration. Throws if it is invalid, or has lost a protection. */
    private void read(Path from) throws IOException {
        files = new WatchedFiles();
        WebConfig next = WebConfig.read(from, files, config.users(), kubernetes != null);
        Set<String> lostProtections = new TreeSet<>(config.protections());
        lostProtections.removeAll(next.protections());
        if (!lostProtections.isEmpty()) {
            throw new IOException("The web config file " + from + " no longer has " + String.join(", ", lostProtections)
                    + ". If you removed them on purpose, restart the agent.");
        }
        config = next;
    }

    /** Number of changes of the file that were rejected. */
    public long configErrors() {
        return configErrors;
    }

    /** True if the latest change of the file was rejected. */
    public boolean isConfigRejected() {
        return isConfigRejected;
    }

    /** Number of failed requests to the API server. */
    public long authFailures() {
        return kubernetes == null ? 0 : kubernetes.failures;
    }

    @Override
    public void refresh() {
        if (file == null || nanos.getAsLong() - checkedAtNanos < CHECK_INTERVAL_NANOS) {
            return;
        }
        checkedAtNanos = nanos.getAsLong();
        Path watched = file;
        fileThread.execute(() -> readIfChanged(watched));
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // one thread counts
    private void readIfChanged(Path file) {
        if (!files.haveChanged()) {
            return;
        }
        try {
            read(file);
            isConfigRejected = false;
            log.info("Web config file {} and the files it names were reloaded.", file);
        } catch (IOException | RuntimeException e) {
            configErrors++;
            isConfigRejected = true;
            log.warn("{} The previous configuration stays active.", e.getMessage());
        }
    }

    @Override
    public @Nullable SslContext tls() {
        return config.tls();
    }

    @Override
    public Map<String, String> headers() {
        return config.headers();
    }

    @Override
    public boolean allowsRequest(boolean isScrape) {
        RateLimit limit = isScrape ? config.scrapeLimit() : config.otherLimit();
        return limit == null || limit.allows(nanos.getAsLong());
    }

    @Override
    public @Nullable Authenticator authenticator() {
        return config.users() == null ? kubernetes : config.users();
    }
}
