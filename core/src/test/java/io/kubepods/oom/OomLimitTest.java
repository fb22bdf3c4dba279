package io.kubepods.oom;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.linux.cgroup.Value;
import io.kubepods.model.kubelet.PodText;
import io.kubepods.model.kubelet.QuantityText;
import io.kubepods.oom.incident.OomIncident;
import io.kubepods.sampler.NodeScenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The cause of an OOM is the limit that the user has set, and the reason says where. */
class OomLimitTest extends NodeScenario {

    /**
     * An OOM of the container app.
     *
     * @param memory memory.max of the pod and app, and of log if there is one, as the kubelet writes them; in MiB
     * @param where the cgroup whose limit the kernel reports
     */
    @ParameterizedTest
    @CsvSource({
        // The kubelet writes the pod's limit to each container without one.
        "app; pod mem=/40Mi, 40 40, pod, pod_limit, 40Mi by spec.resources.limits.memory",
        "app; pod mem=/40Mi, 40 40, app, pod_limit, 40Mi by spec.resources.limits.memory",
        "app; log; pod mem=/40Mi, 40 40 40, pod, pod_limit, 40Mi by spec.resources.limits.memory",
        "app; log; pod mem=/40Mi, 40 40 40, app, pod_limit, 40Mi by spec.resources.limits.memory",
        "app; log mem=/10Mi; pod mem=/40Mi, 40 40 10, app, pod_limit, 40Mi by spec.resources.limits.memory",
        "app mem=/20Mi; log; pod mem=/40Mi, 40 20 40, app, container_limit, 20Mi by its limits.memory",
        "app mem=/20Mi; log; pod mem=/40Mi, 40 20 40, pod, pod_limit, 40Mi by spec.resources.limits.memory",
        "app mem=/40Mi; pod mem=/40Mi, 40 40, pod, container_limit,"
                + " 40Mi by its limits.memory and spec.resources.limits.memory",
        // The pod's limit is the sum of its containers' limits.
        "app mem=/40Mi, 40 40, pod, container_limit, 40Mi by its limits.memory",
        "app mem=/40Mi; log mem=/20Mi, 60 40 20, app, container_limit, 40Mi by its limits.memory",
        "app mem=/40Mi; log mem=/20Mi, 60 40 20, pod, pod_limit,"
                + " '60Mi by the containers'' limits.memory, whose sum it is'",
    })
    void namesTheLimitThatTheUserHasSet(String spec, String memory, String where, String cause, String limit) {
        String[] mebis = memory.split(" ", -1);
        oom.container(1, 1, bytes(mebis[0]), bytes(mebis[1]));
        if (mebis.length > 2) {
            oom.container(1, 2, bytes(mebis[0]), bytes(mebis[2]));
        }
        node.spec(uid(1), "shop-0", PodText.pod(spec), Map.of(id(1), "app", id(2), "log"));
        oom.tick();
        oom.atLimitOf(where.equals("pod") ? podPath(1) : containerPath(1, 1)).killsContainer(containerPath(1, 1));
        oom.settle();
        assertEquals("2 " + cause + "=1", oom.shown("shop-0/app"));
        assertEquals(List.of(cause + " " + limit), limits());
    }

    @Test
    void namesTheCgroupInsideTheContainer() {
        String runner = oom.container(1, 1, "max", bytes("400"));
        String docker = oom.inner(runner, "docker");
        String build = docker(docker, "3f2a", "64");
        String test = docker(docker, "77b0", "100");
        oom.tick();
        oom.atLimitOf(build).killsOneProcessOf(build);
        oom.tick();
        oom.atLimitOf(test).killsOneProcessOf(test); // before the first one is recorded
        oom.tick();
        oom.atLimitOf(build).killsOneProcessOf(build);
        oom.settle();
        String first = "inner_limit 64Mi by docker/3f2a";
        String second = "inner_limit 100Mi by docker/77b0";
        assertEquals(List.of(first, second, first), limits());
    }

    /** Docker deletes a container's cgroup when its first process has ended. */
    @Test
    void theCgroupInsideTheContainerMayBeGone() {
        String runner = oom.container(1, 1, "max", bytes("400"));
        String docker = oom.inner(runner, "docker");
        String build = docker(docker, "3f2a", "64");
        String test = docker(docker, "77b0", "100");
        oom.atLimitOf(build).killsOneProcessOf(build);
        oom.tick(); // the agent starts, and has not seen where this was
        oom.atLimitOf(test).killsOneProcessOf(test);
        oom.remove(test);
        oom.settle();
        oom.atLimitOf(build).killsOneProcessOf(build);
        oom.settle();
        assertEquals(List.of("inner_limit", "inner_limit 64Mi by docker/3f2a"), limits());
    }

    private String docker(String parent, String name, String mebis) {
        String path = oom.inner(parent, name);
        node.write(path, "memory.max", bytes(mebis) + "\n");
        return path;
    }

    /** The cause of each incident with what is known of its limit, the oldest first. */
    private List<String> limits() {
        List<String> limits = new ArrayList<>();
        for (OomIncident each : node.sampler.ooms()) {
            String bytes = Value.isNumber(each.limitBytes()) ? " " + QuantityText.bytes(each.limitBytes()) : "";
            String source = each.limitSource().isEmpty() ? "" : " by " + each.limitSource();
            limits.addFirst(each.cause().label() + bytes + source);
        }
        return limits;
    }

    private static String bytes(String mebis) {
        return Long.toString(Long.parseLong(mebis) << 20);
    }
}
