package dev.kubeone.activities.kubernetes.nodes;

import dev.kubeone.activities.kubernetes.api.Pages;
import dev.kubeone.activities.kubernetes.cloud.ProvisionedVolumes;
import dev.kubeone.activities.kubernetes.pods.PodReading;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the bound volumes whose node affinity names one node. */
record NodeVolumes(KubernetesClient client) {
    /** Returns descriptions such as "shop/data-db-0 of StatefulSet db". */
    Map<String, List<String>> byNode() {
        var found = new TreeMap<String, List<String>>();
        var owners = new HashMap<String, Map<String, String>>();
        Pages.of(client.persistentVolumes())
                .filter(volume -> volume.getSpec().getClaimRef() != null
                        && volume.getStatus() != null
                        && "Bound".equals(volume.getStatus().getPhase()))
                .forEach(volume -> node(volume).ifPresent(node -> {
                    var claim = volume.getSpec().getClaimRef();
                    var owner = owners.computeIfAbsent(claim.getNamespace(), this::ownersByClaim)
                            .get(claim.getName());
                    found.computeIfAbsent(node, any -> new ArrayList<>())
                            .add(claim.getNamespace() + "/" + claim.getName() + (owner == null ? "" : " of " + owner));
                }));
        return found;
    }

    private Map<String, String> ownersByClaim(String namespace) {
        var owners = new HashMap<String, String>();
        Pages.of(client.pods().inNamespace(namespace)).forEach(pod -> {
            var owner = PodReading.pod(pod).owner();
            if (!owner.isEmpty()) {
                ProvisionedVolumes.claims(pod).forEach(claim -> owners.putIfAbsent(claim, owner));
            }
        });
        return owners;
    }

    /** The terms are alternatives. Storage drivers have their own keys for the node, such as openebs.io/nodename. */
    private static Optional<String> node(PersistentVolume volume) {
        var affinity = volume.getSpec().getNodeAffinity();
        if (affinity == null
                || affinity.getRequired() == null
                || affinity.getRequired().getNodeSelectorTerms().size() != 1) {
            return Optional.empty();
        }
        var term = affinity.getRequired().getNodeSelectorTerms().get(0);
        return Stream.concat(term.getMatchExpressions().stream(), term.getMatchFields().stream())
                .filter(NodeVolumes::namesOneNode)
                .map(requirement -> requirement.getValues().get(0))
                .findFirst();
    }

    private static boolean namesOneNode(NodeSelectorRequirement requirement) {
        return requirement.getOperator().equals("In")
                && requirement.getValues().size() == 1
                && requirement.getKey().matches("(?i).*(hostname|node|nodename)|metadata\\.name");
    }
}
