package dev.kubeone.activities.kubernetes.cloud;

import dev.kubeone.activities.kubernetes.api.Pages;
import dev.kubeone.model.facts.ProviderResource;
import dev.kubeone.model.facts.ProviderResource.Kind;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds and releases the volumes that a provisioner deletes together with their claims. */
public record ProvisionedVolumes(KubernetesClient client) {
    private static final String PROVISIONED_BY = "pv.kubernetes.io/provisioned-by";

    /** Reads the claims first, so that a claim that is bound in the meantime is not missed. */
    List<ProviderResource> list() {
        var unbound = Pages.of(client.persistentVolumeClaims().inAnyNamespace())
                .filter(claim -> volumeOf(claim).isEmpty())
                .map(claim -> claim.getMetadata().getNamespace() + "/"
                        + claim.getMetadata().getName())
                .toList();
        var volumes = Pages.of(client.persistentVolumes())
                .filter(volume -> volume.getSpec().getClaimRef() != null)
                .toList();
        var claimed = volumes.stream().map(ProvisionedVolumes::claimOf).collect(Collectors.toSet());
        return Stream.concat(
                        volumes.stream()
                                .filter(ProvisionedVolumes::deletedWithClaim)
                                .map(volume -> new ProviderResource(
                                        Kind.VOLUME,
                                        claimOf(volume),
                                        volume.getMetadata().getName())),
                        unbound.stream()
                                .filter(claim -> !claimed.contains(claim))
                                .map(claim -> new ProviderResource(Kind.VOLUME, claim, "")))
                .toList();
    }

    /**
     * Deletes the claim and then its pods. The scheduler does not place their replacements, and a pod without a node
     * does not keep a claim. The PersistentVolume is left to its provisioner, which deletes the data first.
     *
     * @return what the deletion is waiting for
     */
    String delete(String namespace, String name, String volume) {
        var claim = client.persistentVolumeClaims()
                .inNamespace(namespace)
                .withName(name)
                .get();
        // A released volume may name a claim that has been created again for another volume.
        if (claim == null || !(volumeOf(claim).isEmpty() || volumeOf(claim).equals(volume))) {
            return released(volume);
        }
        if (!claim.isMarkedForDeletion()) {
            client.resource(claim).delete();
        }
        var pods = Pages.of(client.pods().inNamespace(namespace))
                .filter(pod -> pod.getSpec().getNodeName() != null && uses(pod, name))
                .toList();
        pods.stream()
                .filter(pod -> !pod.isMarkedForDeletion())
                .forEach(pod -> client.resource(pod).delete());
        return pods.isEmpty()
                ? finalizers(claim)
                : "is used by pod " + pods.get(0).getMetadata().getName() + " on node "
                        + pods.get(0).getSpec().getNodeName();
    }

    private String released(String name) {
        var volume = name.isEmpty()
                ? null
                : client.persistentVolumes().withName(name).get();
        if (volume == null) {
            return "is being deleted";
        }
        var message = volume.getStatus() == null ? null : volume.getStatus().getMessage();
        return "has not been deleted by "
                + volume.getMetadata().getAnnotations().get(PROVISIONED_BY)
                + (message == null ? "" : " (" + message + ")");
    }

    static String finalizers(HasMetadata object) {
        return object.getFinalizers().isEmpty()
                ? "is being deleted"
                : "has the finalizer " + String.join(", ", object.getFinalizers());
    }

    private static boolean uses(Pod pod, String claim) {
        return claims(pod).anyMatch(claim::equals);
    }

    public static Stream<String> claims(Pod pod) {
        return pod.getSpec().getVolumes().stream()
                .filter(volume -> volume.getPersistentVolumeClaim() != null || volume.getEphemeral() != null)
                .map(volume -> volume.getPersistentVolumeClaim() != null
                        ? volume.getPersistentVolumeClaim().getClaimName()
                        : pod.getMetadata().getName() + "-" + volume.getName());
    }

    private static boolean deletedWithClaim(PersistentVolume volume) {
        return volume.getMetadata().getAnnotations().containsKey(PROVISIONED_BY)
                && "Delete".equals(volume.getSpec().getPersistentVolumeReclaimPolicy());
    }

    private static String claimOf(PersistentVolume volume) {
        var claim = volume.getSpec().getClaimRef();
        return claim.getNamespace() + "/" + claim.getName();
    }

    private static String volumeOf(PersistentVolumeClaim claim) {
        return Objects.requireNonNullElse(claim.getSpec().getVolumeName(), "");
    }
}
