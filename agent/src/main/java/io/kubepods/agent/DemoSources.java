package io.kubepods.agent;

import static java.util.Objects.requireNonNull;

import io.kubepods.agent.cli.Config;
import io.kubepods.agent.demo.DemoNode;
import java.io.IOException;
import java.time.Duration;
import java.util.function.LongSupplier;

/** The sources of {@code --demo}: the files of a simulated node, which moves forward with each tick. */
public final class DemoSources extends Sources {
    private final Simulation demo;
    private final Duration sampleInterval;

    /** Creates the node, and simulates its history up to the time of this real clock. */
    public DemoSources(Config config, LongSupplier clock) throws IOException {
        this(config, new Simulation(clock));
    }

    private DemoSources(Config config, Simulation demo) throws IOException {
        super(withFilesOf(demo.node, config), demo::nanos);
        this.demo = demo;
        sampleInterval = config.sampleInterval();
        demo.replayHistory(diagnostics, requireNonNull(pods));
    }

    private static Config withFilesOf(DemoNode node, Config config) {
        return new Config(
                node.cgroupfs(),
                node.procfs(),
                node.kmsg(),
                new Config.PodsList(node.podsFile(), ""),
                /* kube= */ null,
                config.web(),
                config.sampleInterval(),
                /* stateFile= */ null,
                /* demo= */ true,
                config.metrics());
    }

    /** Simulates 100 ms, and then looks for short CPU bursts. Returns the nanoseconds until the next call. */
    @Override
    long samplePeriods() {
        demo.beforePeriodSample(sampler);
        return super.samplePeriods();
    }

    @Override
    public void tick() {
        demo.beforeTick(sampler, sampleInterval);
        super.tick();
    }

    @Override
    public void deleteFilesAtExit() {
        Runtime.getRuntime().addShutdownHook(new Thread(demo.node::close, "demo"));
    }

    @Override
    public void close() {
        super.close();
        demo.node.close();
    }
}
