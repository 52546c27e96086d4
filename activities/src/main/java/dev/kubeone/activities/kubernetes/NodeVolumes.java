package dev.kubeone.activities.kubernetes;

import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.Pod;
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
        var pods = new HashMap<String, List<Pod>>();
        for (var volume : client.persistentVolumes().list().getItems()) {
            var claim = volume.getSpec().getClaimRef();
            if (claim == null
                    || volume.getStatus() == null
                    || !"Bound".equals(volume.getStatus().getPhase())) {
                continue;
            }
            node(volume).ifPresent(node -> {
                var owner = pods
                        .computeIfAbsent(
                                claim.getNamespace(),
                                namespace -> client.pods()
                                        .inNamespace(namespace)
                                        .list()
                                        .getItems())
                        .stream()
                        .filter(pod -> ProvisionedVolumes.uses(pod, claim.getName()))
                        .map(pod -> PodReading.pod(pod).owner())
                        .filter(name -> !name.isEmpty())
                        .findFirst();
                found.computeIfAbsent(node, any -> new ArrayList<>())
                        .add(claim.getNamespace() + "/" + claim.getName()
                                + owner.map(" of "::concat).orElse(""));
            });
        }
        return found;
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
