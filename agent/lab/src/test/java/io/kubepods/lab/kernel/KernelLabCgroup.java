package io.kubepods.lab.kernel;

import java.util.List;
import java.util.Map;

/** A cgroup of the guest: a row of its cgroups.tsv, in which {@code -} means empty. */
record KernelLabCgroup(String role, String namespace, String pod, String name, String path, String pid) {
    static List<KernelLabCgroup> parse(String tsv) {
        return tsv.lines()
                .map(line -> line.split("\t"))
                .map(row -> new KernelLabCgroup(row[0], row[1], row[2], row[3], row[4], row[5]))
                .toList();
    }

    String file(String name) {
        return fileOf(path, name);
    }

    /** A file of the parent cgroup. */
    String parentFile(String name) {
        return fileOf(path.substring(0, path.lastIndexOf('/')), name);
    }

    static String fileOf(String path, String name) {
        return "/sys/fs/cgroup/" + path + "/" + name;
    }

    /** A file of the container's first process. */
    String process(String name) {
        return "/proc/" + pid + "/" + name;
    }

    /** The labels under /metrics/cadvisor. In the guest, images have the names of their containers. */
    Map<String, String> cadvisorLabels() {
        boolean isContainer = role.equals("container");
        boolean isScope = isContainer || role.equals("sandbox");
        String scope = path.substring(path.lastIndexOf('/') + 1);
        return Map.of(
                "id", role.equals("root") ? "/" : "/" + path,
                "name", isScope ? scope.replaceAll("cri-containerd-|\\.scope", "") : "",
                "image", isContainer ? "example.com/" + name + ":1" : isScope ? "pause" : "",
                "namespace", namespace.equals("-") ? "" : namespace,
                "pod", pod.equals("-") ? "" : pod,
                "container", isContainer ? name : "");
    }

    /** The labels under /metrics. */
    Map<String, String> labels() {
        return switch (role) {
            case "container" -> Map.of("namespace", namespace, "pod", pod, "container", name);
            case "pod" -> Map.of("namespace", namespace, "pod", pod);
            case "slice" -> Map.of("slice", name);
            default -> throw new IllegalArgumentException("no role: " + role);
        };
    }
}
