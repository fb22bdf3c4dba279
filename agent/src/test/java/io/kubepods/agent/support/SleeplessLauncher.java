package io.kubepods.agent.support;

import io.kubepods.agent.DemoSources;
import io.kubepods.agent.Main;
import io.kubepods.agent.Sources;
import io.kubepods.agent.cli.Config;
import io.kubepods.agent.cli.Launcher;
import io.kubepods.agent.cli.LocalNode;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** Runs commands like {@link Main}, but sets their clock forward instead of sleeping. */
public final class SleeplessLauncher implements Launcher {
    private final AtomicLong skippedNanos = new AtomicLong();

    private long nanos() {
        return System.nanoTime() + skippedNanos.get();
    }

    @Override
    public void serve(Config config) throws IOException, InterruptedException {
        new Main().serve(config);
    }

    @Override
    public LocalNode open(Config config) throws IOException {
        return config.demo() ? new DemoSources(config, this::nanos) : new Sources(config, this::nanos);
    }

    @Override
    public void sleep(Duration time) {
        skippedNanos.addAndGet(time.toNanos());
    }
}
