package io.kubepods.agent.kubernetes.kube;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A kubeconfig file with one cluster and one user. */
public final class KubeconfigFile {
    public static final String USER = "{name: u, user: {token: t}}";

    private KubeconfigFile() {}

    /**
     * @param server its address, optionally followed by other settings of the cluster
     * @param users the content of the YAML list
     */
    public static Path write(Path directory, String server, String users) throws IOException {
        return Files.writeString(directory.resolve("config"), """
                apiVersion: v1
                kind: Config
                current-context: c
                contexts: [{name: c, context: {cluster: a, user: u}}]
                clusters: [{name: a, cluster: {server: %s}}]
                users: [%s]
                """.formatted(server, users));
    }
}
