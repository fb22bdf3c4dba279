package io.kubepods.diagnosis.readers;

import io.kubepods.diagnosis.needs.UsageObserver;
import io.kubepods.measure.host.HostReader;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.node.NodeModel;
import java.util.List;

/** Passes the CPU usage that a tick has read to the recommendations. It reads no file. */
final class CpuNeeds {
    private final NodeModel model;
    private final HostReader host;

    CpuNeeds(NodeModel model, HostReader host) {
        this.model = model;
        this.host = host;
    }

    void tick(long previousTick, long now) {
        List<ContainerState> containers = model.containers();
        for (int i = 0; i < containers.size(); i++) {
            if (!containers.get(i).isSandbox()) {
                observe(containers.get(i), previousTick, now);
            }
        }
    }

    private void observe(ContainerState container, long previousTick, long now) {
        UsageObserver observer = ContainerDiagnostics.of(container).usage();
        if (container.cpu().ticks() == 1 && container.cgroup().isSeenFromBirth()) {
            observer.cpu().started(previousTick);
        }
        observer.poll(
                now, container.usageMicros(), container.throttling().stalled().micros());
        if (observer.cpu().isContentionDue()) {
            // A higher request does not help against steal time.
            double waitingShare = container.contention();
            observer.cpu().contention(waitingShare <= host.waitingByStealTime() ? 0 : waitingShare);
        }
    }
}
