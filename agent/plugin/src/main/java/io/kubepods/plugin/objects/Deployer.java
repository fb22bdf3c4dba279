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
 * @param namespace the namespace of that source; "" if it is not known
 * @param above for an operator, the tool that has probably deployed the operator's object. Many operators copy that
 *     tool's labels and annotations to the workload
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

    /**
     * Returns the workload's deployer. The outermost tool wins, because Flux and some operators install Helm releases.
     * The label managed-by proves nothing, because {@code helm template} writes it too.
     */
    public static Optional<Deployer> of(JsonNode workload) {
        JsonNode metadata = workload.path("metadata");
        JsonNode labels = metadata.path("labels");
        JsonNode annotations = metadata.path("annotations");
        JsonNode owner = KubernetesJson.find(metadata, "ownerReferences", "controller", "true");
        List<Deployer> all = Stream.of(
                        new Deployer(Tool.OPERATOR, text(owner, "kind"), "", text(owner, "name")),
                        fromKeys(Tool.GITOPS, "Flux HelmRelease", labels, "helm.toolkit.fluxcd.io/"),
                        fromKeys(Tool.GITOPS, "Flux Kustomization", labels, "kustomize.toolkit.fluxcd.io/"),
                        new Deployer(Tool.GITOPS, "Argo CD application", "", argoApplication(metadata)),
                        fromKeys(Tool.HELM, "Helm release", annotations, "meta.helm.sh/release-"))
                .filter(each -> !each.name.isEmpty())
                .toList();
        return all.stream().findFirst().map(first -> first.withAbove(all.size() > 1 ? all.get(1) : null));
    }

    /** Sets {@code above} for an operator, unless the other is the operator's own Helm release, of the same name. */
    private Deployer withAbove(@Nullable Deployer other) {
        boolean isAbove =
                tool == Tool.OPERATOR && other != null && !(other.tool == Tool.HELM && other.name.equals(name));
        return isAbove ? new Deployer(tool, kind, namespace, name, other) : this;
    }

    private static Deployer fromKeys(Tool tool, String kind, JsonNode keys, String prefix) {
        return new Deployer(tool, kind, text(keys, prefix + "namespace"), text(keys, prefix + "name"));
    }

    /** Returns the Argo CD application's name, or "". Before 3.0, Argo CD uses a label that most charts set too. */
    private static String argoApplication(JsonNode metadata) {
        String tracked = text(metadata.path("annotations"), "argocd.argoproj.io/tracking-id");
        JsonNode labels = metadata.path("labels");
        if (!tracked.isEmpty()) {
            return tracked.split(":", 2)[0].replace('_', '/');
        }
        boolean wasWrittenByArgo = objects(metadata, "managedFields")
                .anyMatch(each -> text(each, "manager").startsWith("argocd"));
        return labels.path("argocd.argoproj.io/instance")
                .asString(wasWrittenByArgo ? text(labels, "app.kubernetes.io/instance") : "");
    }

    /** Returns the sentences that tell the user where to make a change. */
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

    /** Returns how to undo a rollout with this tool, as a part of a sentence. */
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
