package io.kubepods.agent.support;

import io.kubepods.Diagnosed;
import io.kubepods.SimulatedNode;
import io.kubepods.agent.SamplerLifecycle;
import io.kubepods.agent.kubernetes.pods.PodEvents.PodEvent;
import io.kubepods.agent.state.StateFile;
import io.kubepods.measure.storage.DiskSpace;
import io.kubepods.sampler.NodeSampler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Starts, stops and restarts the real agent on a simulated node, without its server. The node needs a boot id. */
public final class SimulatedAgent implements AutoCloseable {
    /** The Events that all runs have offered, without a rate limit. */
    public final List<PodEvent> events = new ArrayList<>();

    private final SimulatedNode node;
    private final Path stateFile;
    private final Supplier<NodeSampler> samplers;
    private Supplier<DiskSpace> diskSpace = () -> DiskSpace.OFF;
    private @Nullable Run run;

    private record Run(NodeSampler sampler, SamplerLifecycle monitor) {}

    /** @param samplers creates the sampler of each start, as in {@code () -> node.sampler(pods)} */
    public SimulatedAgent(SimulatedNode node, Path stateFile, Supplier<NodeSampler> samplers) {
        this.node = node;
        this.stateFile = stateFile;
        this.samplers = samplers;
    }

    /** Sets the kubelet's summary, for this run and the later ones. */
    public void useDiskSpace(Supplier<DiskSpace> latest) {
        diskSpace = latest;
    }

    /** Starts with the state file, if there is one. Does not tick. */
    public void start() {
        if (isRunning()) {
            throw new IllegalStateException("The agent is already running.");
        }
        try {
            StateFile state = StateFile.open(stateFile, node.procfs);
            NodeSampler sampler = samplers.get();
            run = new Run(
                    sampler,
                    new SamplerLifecycle(
                            Diagnosed.of(sampler),
                            node.kmsg,
                            state,
                            events::add,
                            () -> diskSpace.get(),
                            node.clock::nanos));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public boolean isRunning() {
        return run != null;
    }

    public NodeSampler sampler() {
        return running().sampler;
    }

    /** Does not move the clock, which other agents may share. */
    public void tick() {
        running().monitor.tick();
    }

    /** Stops as after SIGTERM, with a last save. */
    public void stop() {
        running().monitor.close();
        sampler().close();
        run = null;
    }

    /** Stops as after SIGKILL. The state file stays as the last tick has left it. */
    public void crash() {
        running().monitor.closeWithoutSaving();
        sampler().close();
        run = null;
    }

    /** Deletes the state file and the histories of memory beside it. */
    public void deleteState() {
        try {
            Files.deleteIfExists(stateFile);
            Files.deleteIfExists(Path.of(stateFile + ".growth"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void restart() {
        stop();
        start();
    }

    private Run running() {
        return Objects.requireNonNull(run, "The agent is not running.");
    }

    @Override
    public void close() {
        if (isRunning()) {
            crash();
        }
    }
}
