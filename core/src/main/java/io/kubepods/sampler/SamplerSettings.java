package io.kubepods.sampler;

import io.kubepods.linux.kernel.Inotify;
import io.kubepods.linux.kernel.KernelLog;
import io.kubepods.measure.Thresholds;
import io.kubepods.measure.needs.AdviceSettings;
import io.kubepods.measure.storage.DiskSpace;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The options and optional inputs of a sampler. Set them before the first tick, while no other thread uses the sampler. */
public final class SamplerSettings {
    private final Parts parts;

    SamplerSettings(Parts parts) {
        this.parts = parts;
    }

    /** @param isCacheUseKnown false if the kernel's list of active pages does not show which files are in use */
    public void adviseWith(AdviceSettings advice, boolean isCacheUseKnown) {
        parts.advisor.configure(advice, isCacheUseKnown);
    }

    /** For the pods that set none. */
    public void useThresholds(Thresholds thresholds) {
        parts.model.thresholds = thresholds;
    }

    /** Uses inotify so that unchanged cgroups are not read again. */
    public void watch(Inotify watches) {
        parts.tree.watches().use(watches);
    }

    /** Adds details from the kernel log to OOM incidents. */
    public void watch(KernelLog kernelLog) {
        parts.oomHistory.watch(kernelLog, parts.oomLedger::containerOf, parts.readErrors, parts.malformed);
    }

    /** @param latest must not block */
    public void useDiskSpace(Supplier<DiskSpace> latest) {
        parts.diskSpace = latest;
    }

    /** @param current what keeps the agent from doing its work now. It is asked in each scrape, under the sampler's lock */
    public void alertOnImpairments(Supplier<List<String>> current) {
        parts.impairments = current;
    }

    /** For simulated time, in which a tick waits for its files. */
    public void readCommandLinesOn(Executor executor) {
        parts.runtimeWatcher.readCommandLinesOn(executor);
    }

    /** For simulated time. */
    public void useWallClock(LongSupplier millis) {
        parts.wallMillis = millis;
    }
}
