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

/** Says what keeps the agent from doing its work. Each name is a value of the label {@code problem} of its alert. */
final class Impairments implements Supplier<List<String>> {
    /** A counter is compared with its value of at least this long ago. */
    private static final long WINDOW_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** Skipped ticks in a minute. With the default interval, that is a thirtieth of all. */
    private static final int LAGGING = 2;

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
        all.addRise("lagging", loop::skipped, LAGGING);
        all.addRise("state_not_saved", () -> state == null ? 0 : state.errors(), 1);
        return all;
    }

    void add(String name, BooleanSupplier condition) {
        conditions.put(name, condition);
    }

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

    private final class Rise implements BooleanSupplier {
        private final LongSupplier counter;
        private final int perMinute;
        private long readAt = clock.getAsLong();
        private long value;
        private boolean isRising;

        Rise(LongSupplier counter, int perMinute) {
            this.counter = counter;
            this.perMinute = perMinute;
        }

        @Override
        public boolean getAsBoolean() {
            long elapsed = clock.getAsLong() - readAt;
            if (elapsed >= WINDOW_NANOS) {
                long next = counter.getAsLong();
                isRising = next - value >= perMinute * (elapsed / WINDOW_NANOS);
                value = next;
                readAt += elapsed;
            }
            return isRising;
        }
    }
}
