package io.kubepods.dashboards;

import static io.kubepods.dashboards.Column.replace;
import static io.kubepods.dashboards.Table.withLabel;

import java.util.List;
import java.util.stream.Stream;

/** Says which limit a container's last OOM kill hit. */
final class OomLimits {
    /** For the label meaning. It has the cause, and the limit in MiB if that is known: "container_limit/256". */
    static final List<Object> SENTENCES = Stream.of(
                    hit("container_limit", "The container hit its own memory limit"),
                    hit("pod_limit", "The containers together hit the pod's memory limit"),
                    hit("inner_limit", "A cgroup inside the container hit its memory limit"),
                    hit("qos_limit", "All pods of its QoS class together hit their memory limit"),
                    hit("node_allocatable", "All pods of the node together hit their memory limit"),
                    List.of(replace("^node/.*$", "The node had no memory left.")),
                    List.of(replace("^unknown/.*$", "The agent could not tell which limit was hit.")))
            .flatMap(List::stream)
            .toList();

    private OomLimits() {}

    private static List<Object> hit(String cause, String sentence) {
        return List.of(
                replace("^" + cause + "/$", sentence + "."), replace("^" + cause + "/(.+)$", sentence + " of $1Mi."));
    }

    /** Replaces the label meaning in the rows of OOM kills. */
    static String addTo(String rows) {
        String last = last("oom_killed", "!~") + " or " + last("node_oom_killed", "=~");
        String size =
                "count_values by (@container, cause) (\"size\", ceil(kubepods_container_oom_last_limit_bytes{@} / 1048576))";
        String sized = "(" + last + ") * on (@container, cause) group_left (size) " + size;
        String meaning = "label_join(%s or on (container, problem) (%s), \"meaning\", \"/\", \"cause\", \"size\")"
                .formatted(sized, last);
        return "%1$s * on (container, problem) group_left (meaning) group by (container, problem, meaning) (%2$s) or on (container, problem) %1$s"
                .formatted(rows, meaning);
    }

    private static String last(String problem, String operator) {
        String causes = "{@, cause" + operator + "\"node|node_allocatable|qos_limit\"}";
        String times = "kubepods_container_oom_last_timestamp_seconds" + causes
                + " or kubepods_pod_unattributed_oom_last_timestamp_seconds" + causes;
        return withLabel("topk by (container) (1, " + times + ")", "problem", problem);
    }
}
