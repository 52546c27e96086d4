package dev.kubeone.model.facts;

import dev.kubeone.model.manifest.Taint;
import dev.kubeone.model.plan.Difference;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What the Kubernetes API says.
 *
 * @param reachable whether an API server answered
 * @param problem why none answered although one should have, or ""
 * @param version version of the API server that answered, without a leading v
 * @param etcdMembers names of etcd's members that are running
 * @param applied what the cluster keeps for us: digests of what was last applied, by addon name, and findings
 * @param safety what decides whether the cluster can be worked on safely; observed for an upgrade
 * @param addonDrift the same as {@code objectDrift}, as sentences; only older histories have it
 * @param components names of those whose objects are in the cluster; older histories have none
 * @param releases Helm releases that came from a manifest, by namespace and name: what they were made of, or their state
 *     where they are not deployed; older histories have none
 * @param objectDrift how the objects of a component or of the addons folder differ from their manifests, by its name
 * @param machineDeployments in the order of their names; older histories have none
 * @param symptoms what of the cluster's own does not work; older histories have none
 * @param leftovers objects that the manifest no longer contains; older histories have them in {@code objectDrift}
 * @param helmOwned objects of addons and components that currently belong to a Helm release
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
        List<String> helmOwned) {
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
            List.of());

    public ApiFacts {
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
        // Older histories have none.
        safety = safety == null ? SafetyFacts.NONE : safety;
        addonDrift = addonDrift == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(addonDrift));
        objectDrift = Collections.unmodifiableMap(objectDrift == null ? told(addonDrift) : new TreeMap<>(objectDrift));
    }

    /** What older histories say in sentences. */
    private static Map<String, List<Difference>> told(Map<String, List<String>> sentences) {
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

    /** Starts a variation of these facts: what is not said stays. */
    public ApiFactsBuilder toBuilder() {
        return ApiFactsBuilder.builder(this);
    }

    /** How the objects of a component or of the addons folder differ from their manifests; nothing if they do not. */
    public List<Difference> driftOf(String name) {
        return objectDrift.getOrDefault(name, List.of());
    }

    /** The MachineDeployment of a name, or empty. */
    public Optional<MachineDeploymentFacts> machineDeployment(String name) {
        return machineDeployments.stream()
                .filter(each -> each.name().equals(name))
                .findFirst();
    }

    /**
     * A Node object.
     *
     * @param problem why it is not ready, in the kubelet's words or in those of the cluster; "" if it is, and in older
     *     histories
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

        /** Starts a variation of this node: what is not said stays. */
        public ApiFactsNodeFactsBuilder toBuilder() {
            return ApiFactsNodeFactsBuilder.builder(this);
        }
    }
}
