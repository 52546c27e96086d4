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
 * @param addonDrift {@code objectDrift} as sentences; only present in older histories
 * @param components names of the installed components; absent from older histories
 * @param releases managed Helm releases by namespace and name; the value identifies the release's inputs, or is its
 *     status if it is not deployed; absent from older histories
 * @param objectDrift differences between live objects and their manifests, by component or addons directory name
 * @param machineDeployments sorted by name; absent from older histories
 * @param symptoms malfunctions of the cluster itself; absent from older histories
 * @param leftovers objects that the manifest no longer contains; older histories have them in {@code objectDrift}
 * @param helmOwned objects of addons and components that currently belong to a Helm release
 * @param providerResources volumes and load balancers; observed for a reset, and absent from older histories
 * @param endpoint {@code controlPlaneEndpoint} in kubeadm's configuration; "" if it is not set, and in older histories
 * @param adoptedImages the images of the workloads that KubeOne deployed; absent from older histories
 * @param lostValues by release, the keys of values that another tool deployed and the manifest lacks; absent from older
 *     histories
 * @param refused the desired objects that cannot be applied; absent from older histories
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
        Map<String, List<String>> addonDrift,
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
        refused = refused == null ? List.of() : List.copyOf(refused);
        nodes = List.copyOf(nodes);
        etcdMembers = List.copyOf(etcdMembers);
        applied = Collections.unmodifiableMap(new TreeMap<>(applied));
        components =
                components == null ? List.of() : components.stream().sorted().toList();
        releases = releases == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(releases));
        machineDeployments = machineDeployments == null ? List.of() : List.copyOf(machineDeployments);
        symptoms = symptoms == null ? List.of() : List.copyOf(symptoms);
        leftovers = leftovers == null ? List.of() : List.copyOf(leftovers);
        helmOwned = helmOwned == null ? List.of() : List.copyOf(helmOwned);
        providerResources = providerResources == null ? List.of() : List.copyOf(providerResources);
        // Absent from older histories.
        adoptedImages = adoptedImages == null ? List.of() : List.copyOf(adoptedImages);
        lostValues = lostValues == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(lostValues));
        endpoint = endpoint == null ? "" : endpoint;
        safety = safety == null ? SafetyFacts.NONE : safety;
        addonDrift = addonDrift == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(addonDrift));
        objectDrift = Collections.unmodifiableMap(
                objectDrift == null ? asDifferences(addonDrift) : new TreeMap<>(objectDrift));
    }

    /** Converts the free-text drift of older histories. */
    private static Map<String, List<Difference>> asDifferences(Map<String, List<String>> sentences) {
        var drift = new TreeMap<String, List<Difference>>();
        sentences.forEach((name, each) ->
                drift.put(name, each.stream().map(Difference::because).toList()));
        return drift;
    }

    public ApiFacts with(SafetyFacts observed) {
        return toBuilder().safety(observed).build();
    }

    public ApiFacts withObjectDrift(Map<String, List<Difference>> observed) {
        return toBuilder().addonDrift(Map.of()).objectDrift(observed).build();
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
     * @param problem why the node is not ready, as reported by the kubelet or the control plane; "" if it is ready, and
     *     in older histories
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
            problem = problem == null ? "" : problem;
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
