package dev.kubeone.model.facts;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.kubeone.model.manifest.Taint;
import dev.kubeone.model.plan.Difference;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The cluster state observed through the Kubernetes API.
 *
 * @param reachable whether an API server responded
 * @param problem why no API server responded although one was expected to, or ""
 * @param version the API server version, without a leading v
 * @param etcdMembers names of the running etcd members
 * @param applied state stored in the cluster: last-applied digests by addon name, and findings
 * @param safety inputs to the safety checks; observed for an upgrade
 * @param components names of the installed components
 * @param releases managed Helm releases by namespace and name; the value identifies the release's inputs, or is its
 *     status if it is not deployed
 * @param objectDrift differences between live objects and their manifests, by component or addons directory name
 * @param machineDeployments sorted by name
 * @param symptoms malfunctions of the cluster itself
 * @param leftovers objects that the manifest no longer contains
 * @param helmOwned objects of addons and components that currently belong to a Helm release
 * @param providerResources volumes and load balancers; observed for a reset
 * @param endpoint {@code controlPlaneEndpoint} in kubeadm's configuration; "" if it is not set
 * @param adoptedImages the images of the workloads that KubeOne deployed
 * @param lostValues by release, the keys of values that another tool deployed and the manifest lacks
 * @param refused the desired objects that cannot be applied
 */
@RecordBuilder
public record ApiFacts(
        boolean reachable,
        String problem,
        String version,
        List<NodeFacts> nodes,
        List<String> etcdMembers,
        Map<String, String> applied,
        SafetyFacts safety,

        Map<String, List<Difference>> objectDrift,
        List<String> components,
        Map<String, String> releases,
        List<MachineDeploymentFacts> machineDeployments,
        List<Symptom> symptoms,
        List<Leftover> leftovers,
        List<String> helmOwned,
        List<ProviderResource> providerResources,
        String endpoint,
        List<String> adoptedImages,
        Map<String, List<String>> lostValues,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<RefusedObject> refused) {
    public static final ApiFacts NONE = new ApiFacts(
            false,
            "",
            "",
            List.of(),
            List.of(),
            Map.of(),
            SafetyFacts.NONE,
            Map.of(),
            List.of(),
            Map.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            "",
            List.of(),
            Map.of(),
            List.of());

    public ApiFacts {
        refused = List.copyOf(refused);
        nodes = List.copyOf(nodes);
        etcdMembers = List.copyOf(etcdMembers);
        applied = Collections.unmodifiableMap(new TreeMap<>(applied));
        components = components.stream().sorted().toList();
        releases = Collections.unmodifiableMap(new TreeMap<>(releases));
        machineDeployments = List.copyOf(machineDeployments);
        symptoms = List.copyOf(symptoms);
        leftovers = List.copyOf(leftovers);
        helmOwned = List.copyOf(helmOwned);
        providerResources = List.copyOf(providerResources);
        adoptedImages = List.copyOf(adoptedImages);
        lostValues = Collections.unmodifiableMap(new TreeMap<>(lostValues));

        objectDrift = Collections.unmodifiableMap(new TreeMap<>(objectDrift));
    }

    public ApiFacts with(SafetyFacts observed) {
        return toBuilder().safety(observed).build();
    }

    public ApiFacts withObjectDrift(Map<String, List<Difference>> observed) {
        return toBuilder().objectDrift(observed).build();
    }

    public ApiFactsBuilder toBuilder() {
        return ApiFactsBuilder.builder(this);
    }

    /** Returns the object drift of a component or of the addons directory, or an empty list. */
    public List<Difference> driftOf(String name) {
        return objectDrift.getOrDefault(name, List.of());
    }

    public Optional<MachineDeploymentFacts> machineDeployment(String name) {
        return machineDeployments.stream()
                .filter(each -> each.name().equals(name))
                .findFirst();
    }

    /**
     * A Node object.
     *
     * @param problem why the node is not ready, as reported by the kubelet or the control plane; "" if it is ready
     */
    @RecordBuilder
    public record NodeFacts(
            String name,
            boolean ready,
            boolean controlPlane,
            boolean schedulable,
            String kubeletVersion,
            List<String> addresses,
            Map<String, String> labels,
            Map<String, String> annotations,
            List<Taint> taints,
            String problem) {
        public NodeFacts {
            addresses = List.copyOf(addresses);
            labels = Collections.unmodifiableMap(new TreeMap<>(labels));
            annotations = Collections.unmodifiableMap(new TreeMap<>(annotations));
            taints = List.copyOf(taints);
        }

        public ApiFactsNodeFactsBuilder toBuilder() {
            return ApiFactsNodeFactsBuilder.builder(this);
        }
    }
}
