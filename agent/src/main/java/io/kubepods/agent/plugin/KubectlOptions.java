package io.kubepods.agent.plugin;

import io.kubepods.agent.kube.ApiServer;
import io.kubepods.agent.kube.KubeconfigFiles;
import io.kubepods.agent.plugin.cluster.Cluster;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags that choose the cluster, the user and the namespace, as in kubectl. */
final class KubectlOptions {
    private static final Path SERVICE_ACCOUNT = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAME",
            description = "The namespace. Default: that of the context.")
    private String namespace = "";

    @Option(names = "--context", paramLabel = "NAME", description = "The context of the kubeconfig.")
    private String context = "";

    @Option(
            names = "--kubeconfig",
            paramLabel = "FILE",
            description = "Use this file instead of KUBECONFIG or ~/.kube/config.")
    private String kubeconfig = "";

    @Option(names = "--as", paramLabel = "USER", description = "Act as this user.")
    private String user = "";

    @Option(names = "--as-group", paramLabel = "GROUP", description = "A group of that user. May be repeated.")
    private List<String> groups = new ArrayList<>();

    private final Map<String, String> environment;
    private @Nullable KubeconfigFiles files;

    KubectlOptions(Map<String, String> environment) {
        this.environment = environment;
    }

    String variable(String name) {
        return environment.getOrDefault(name, "");
    }

    private List<Path> paths() {
        String listed = variable("KUBECONFIG");
        return listed.isEmpty()
                ? List.of(Path.of(environment.getOrDefault("HOME", System.getProperty("user.home")), ".kube", "config"))
                : Stream.of(listed.split(File.pathSeparator, -1))
                        .filter(each -> !each.isEmpty())
                        .map(Path::of)
                        .toList();
    }

    /** Reads them once, because one may be a pipe. */
    KubeconfigFiles files() throws IOException {
        if (files == null) {
            List<Path> existing = kubeconfig.isEmpty()
                    ? paths().stream().filter(Files::exists).toList()
                    : List.of(Path.of(kubeconfig));
            if (existing.isEmpty()) {
                throw new IOException("There is no kubeconfig file at "
                        + paths().stream().map(Path::toString).collect(Collectors.joining(" or "))
                        + ". Set KUBECONFIG or --kubeconfig.");
            }
            files = new KubeconfigFiles(existing, "");
        }
        return files;
    }

    private boolean isInCluster() {
        return kubeconfig.isEmpty()
                && context.isEmpty()
                && !variable("KUBERNETES_SERVICE_HOST").isEmpty()
                && paths().stream().noneMatch(Files::exists)
                && Files.exists(SERVICE_ACCOUNT);
    }

    boolean hasNamespace() {
        return !namespace.isEmpty();
    }

    String namespace() throws IOException {
        return hasNamespace()
                ? namespace
                : isInCluster()
                        ? Files.readString(SERVICE_ACCOUNT.resolve("namespace")).strip()
                        : files().namespace(context);
    }

    Cluster connect() throws IOException {
        if (user.isEmpty() && !groups.isEmpty()) {
            throw new IllegalArgumentException("--as-group needs --as.");
        }
        ApiServer server = isInCluster()
                ? ApiServer.inCluster(
                        variable("KUBERNETES_SERVICE_HOST"), variable("KUBERNETES_SERVICE_PORT"), SERVICE_ACCOUNT)
                : files().server(context);
        return new Cluster((user.isEmpty() ? server : server.as(user, groups)).withProxyOf(this::variable));
    }
}
