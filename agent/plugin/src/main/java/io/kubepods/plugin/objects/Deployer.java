package io.kubepods.plugin.objects;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.objects;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.agent.kubernetes.kube.KubernetesJson;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The tool that has deployed a workload, by the workload's metadata. A change must go through it.
 *
 * @param kind what the tool calls the source of the workload
 * @param namespace of that source; "" if it is not known
 * @param above for an operator, the tool whose marks the workload also has. Many operators copy them from their own object
 */
public record Deployer(
        Tool tool,
        String kind,
        String namespace,
        String name,
        @Nullable Deployer above) {
    private Deployer(Tool tool, String kind, String namespace, String name) {
        this(tool, kind, namespace, name, null);
    }

    public enum Tool {
        HELM,
        GITOPS,
        OPERATOR
    }

    /** The outermost tool wins: Flux and some operators install Helm releases. The label managed-by proves nothing, because {@code helm template} writes it too. */
    public static Optional<Deployer> of(JsonNode workload) {
        JsonNode metadata = workload.path("metadata");
        JsonNode labels = metadata.path("labels");
        JsonNode annotations = metadata.path("annotations");
        JsonNode owner = KubernetesJson.find(metadata, "ownerReferences", "controller", "true");
        List<Deployer> all = Stream.of(
                        new Deployer(Tool.OPERATOR, text(owner, "kind"), "", text(owner, "name")),
                        named(Tool.GITOPS, "Flux HelmRelease", labels, "helm.toolkit.fluxcd.io/"),
                        named(Tool.GITOPS, "Flux Kustomization", labels, "kustomize.toolkit.fluxcd.io/"),
                        new Deployer(Tool.GITOPS, "Argo CD application", "", argoApplication(metadata)),
                        named(Tool.HELM, "Helm release", annotations, "meta.helm.sh/release-"))
                .filter(each -> !each.name.isEmpty())
                .toList();
        return all.stream().findFirst().map(first -> first.below(all.size() > 1 ? all.get(1) : null));
    }

    /** An operator that installs a Helm release names it after its own object. */
    private Deployer below(@Nullable Deployer other) {
        boolean isAbove =
                tool == Tool.OPERATOR && other != null && !(other.tool == Tool.HELM && other.name.equals(name));
        return isAbove ? new Deployer(tool, kind, namespace, name, other) : this;
    }

    private static Deployer named(Tool tool, String kind, JsonNode keys, String prefix) {
        return new Deployer(tool, kind, text(keys, prefix + "namespace"), text(keys, prefix + "name"));
    }

    /** Before 3.0, Argo CD tracks objects by a label that most charts set too. */
    private static String argoApplication(JsonNode metadata) {
        String tracked = text(metadata.path("annotations"), "argocd.argoproj.io/tracking-id");
        JsonNode labels = metadata.path("labels");
        if (!tracked.isEmpty()) {
            return tracked.split(":", 2)[0].replace('_', '/');
        }
        boolean hasWritten = objects(metadata, "managedFields")
                .anyMatch(each -> text(each, "manager").startsWith("argocd"));
        return labels.path("argocd.argoproj.io/instance")
                .asString(hasWritten ? text(labels, "app.kubernetes.io/instance") : "");
    }

    /** Says where a change belongs. */
    public String advice() {
        return switch (tool) {
            case HELM -> "Make this change in the values or the chart of the " + this + ", and upgrade the release.";
            case GITOPS -> "Make this change in the source of the " + this + ". A sync can revert a change by kubectl.";
            case OPERATOR ->
                "Make this change in the " + this + ", which controls the workload."
                        + (above == null
                                ? " If Helm or a GitOps tool manages that object, change it there."
                                : " That object probably comes from the " + above + ", so change it there.");
        };
    }

    /** Continues a sentence. */
    public String howToGoBack() {
        return tool == Tool.HELM
                ? "roll the " + this + " back to its last revision before this change, with helm rollback"
                : "revert this change in the source of the " + this;
    }

    @Override
    public String toString() {
        return kind + " " + (namespace.isEmpty() ? "" : namespace + "/") + name;
    }
}
