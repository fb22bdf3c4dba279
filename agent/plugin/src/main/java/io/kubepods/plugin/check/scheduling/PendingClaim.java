package io.kubepods.plugin.check.scheduling;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Described;
import io.kubepods.plugin.objects.Event;
import io.kubepods.plugin.objects.Inventory;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A PersistentVolumeClaim without a volume, for which a pod waits. */
public record PendingClaim(String name, Described claim) {
    /**
     * Returns the first pending claim that keeps the pod from a node. With WaitForFirstConsumer, the scheduler chooses
     * a node and then waits ten minutes for the volume, without a message in the pod. Until a node fits, such a claim
     * is pending too, but is not the cause.
     *
     * @param refusal the scheduler's message, or ""
     */
    public static Optional<PendingClaim> of(ApiPod pod, Map<String, Described> claims, String refusal) {
        boolean isBlamed = Refusal.UNBOUND_CLAIM.isIn(refusal) || refusal.contains("VolumeBinding");
        return pod.claims().stream()
                .map(name -> new PendingClaim(name, claims.getOrDefault(name, Described.UNKNOWN)))
                .filter(each -> text(each.claim.json().path("status"), "phase").equals("Pending"))
                .filter(each -> isBlamed
                        || !each.annotation("selected-node").isEmpty()
                        || (refusal.isEmpty() && each.hasFailed()))
                .findFirst();
    }

    public boolean hasFailed() {
        return !claim.events().where(Event::isWarning).isEmpty();
    }

    private String annotation(String key) {
        return text(claim.json().at("/metadata/annotations"), "volume.kubernetes.io/" + key);
    }

    /** Adds why the claim has no volume, and the fix. */
    public Problem.Builder addTo(Problem.Builder problem, Inventory inventory, Instant now) {
        String storageClass = text(claim.json().path("spec"), "storageClassName");
        String provisioner = annotation("storage-provisioner");
        List<String> classes = inventory.all(Inventory.Part.STORAGE_CLASSES).stream()
                .map(Api::name)
                .toList();
        boolean lacksClass = provisioner.isEmpty()
                && !storageClass.isEmpty()
                && inventory.knows(Inventory.Part.STORAGE_CLASSES)
                && !classes.contains(storageClass);
        String nearest = provisioner.isEmpty()
                ? new VolumeFit(claim.json())
                        .nearest(inventory.all(Inventory.Part.VOLUMES))
                        .orElse("")
                : "";
        problem.evidence(lacksClass ? "The StorageClass " + storageClass + " does not exist." : "")
                .evidence(nearest);
        problem.evidence(claim.events()
                .where(event ->
                        hasFailed() ? event.isWarning() : !event.reason().startsWith("WaitFor"))
                .quote(now));
        if (lacksClass || !nearest.isEmpty()) {
            return problem.fix((lacksClass ? "Create the StorageClass" : "Provide a PersistentVolume that fits")
                    + ", or create the claim again with other settings."
                    + (classes.isEmpty()
                            ? ""
                            : " The StorageClasses are: " + Api.bounded(String.join(", ", classes)) + "."));
        }
        if (storageClass.isEmpty()) {
            return problem.fix(
                    "The claim has no StorageClass. Set its storageClassName, make a class the default, or create a PersistentVolume that fits.");
        }
        if (provisioner.isEmpty()) {
            return problem.fix("Check that the StorageClass " + storageClass
                    + " exists. If it has no provisioner, create a PersistentVolume that fits the claim.");
        }
        return problem.fix("Check that the provisioner " + provisioner + " of the StorageClass " + storageClass
                        + " runs, and read its log.")
                .fixedBy(Problem.OPERATOR);
    }
}
