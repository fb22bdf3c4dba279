package io.kubepods.agent;

import io.kubepods.agent.kubernetes.pods.PodWatcher;
import io.kubepods.agent.server.access.WebSecurity;
import io.kubepods.agent.state.StateFile;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Lists the agent's own problems. Each name is a value of the label {@code problem} in the agent's alert. */
final class Impairments implements Supplier<List<String>> {
    /** The shortest time between two reads of a counter whose rise is a problem. */
    private static final long WINDOW_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The skipped ticks a minute from which the agent lags. With the default interval, that is a thirtieth of all. */
    private static final int LAGGING_SKIPS_PER_MINUTE = 2;

    private final Map<String, BooleanSupplier> conditions = new LinkedHashMap<>();
    private final LongSupplier clock;

    Impairments(LongSupplier clock) {
        this.clock = clock;
    }

    static Impairments of(Sources sources, TickLoop loop, WebSecurity security) {
        Impairments all = new Impairments(System::nanoTime);
        PodWatcher watcher = sources.watcher;
        StateFile state = sources.state;
        boolean hadKernelLog = sources.lifecycle.readsKernelLog();
        all.add("no_pod_names", () -> watcher != null && !watcher.isUp());
        all.add("cgroups_hidden", () -> sources.sampler.status().hiddenByCgroupNamespace());
        all.add("heap_too_small", () -> sources.sampler.status().containersLeftOut() > 0);
        all.add("kernel_log_lost", () -> hadKernelLog && !sources.lifecycle.readsKernelLog());
        all.add("web_config_rejected", security::isConfigRejected);
        all.addRise("lagging", loop::skipped, LAGGING_SKIPS_PER_MINUTE);
        all.addRise("state_not_saved", () -> state == null ? 0 : state.errors(), 1);
        return all;
    }

    void add(String name, BooleanSupplier condition) {
        conditions.put(name, condition);
    }

    /** Adds a problem that is present while the counter rises by at least {@code perMinute} a minute. */
    void addRise(String name, LongSupplier counter, int perMinute) {
        add(name, new Rise(counter, perMinute));
    }

    @Override
    public List<String> get() {
        return conditions.entrySet().stream()
                .filter(each -> each.getValue().getAsBoolean())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Is true if a counter rose fast enough between its last two reads, which are at least a minute apart. */
    private final class Rise implements BooleanSupplier {
        private final LongSupplier counter;
        private final int perMinute;
        private long readAtNanos = clock.getAsLong();
        private long lastCount;
        private boolean isRising;

        Rise(LongSupplier counter, int perMinute) {
            this.counter = counter;
            this.perMinute = perMinute;
        }

        @Override
        public boolean getAsBoolean() {
            long elapsedNanos = clock.getAsLong() - readAtNanos;
            if (elapsedNanos >= WINDOW_NANOS) {
                long count = counter.getAsLong();
                isRising = count - lastCount >= perMinute * (elapsedNanos / WINDOW_NANOS);
                lastCount = count;
                readAtNanos += elapsedNanos;
            }
            return isRising;
        }
    }
}
