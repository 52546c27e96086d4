package dev.kubeone.activities.kubernetes.machines;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.activities.kubernetes.api.ApiNames;
import dev.kubeone.activities.kubernetes.api.Pages;
import dev.kubeone.activities.kubernetes.nodes.NodeReading;
import dev.kubeone.steps.kubernetes.machines.Machine;
import dev.kubeone.steps.kubernetes.machines.Machine.MachineNode;
import dev.kubeone.steps.kubernetes.machines.MachineDeployment;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Reads MachineDeployments, their machines and the machines' nodes. */
record MachineReading(KubernetesClient client) {
    private static final List<String> BEFORE_INSTANCE = List.of("BootstrapConfigReady", "InfrastructureReady");

    /** The suffix of the transient event that reports that a machine's bootstrap configuration is being generated. */
    private static final String COMING = "is not ready yet";

    /**
     * Lists the MachineDeployments of machine-controller first, then those of Cluster API. Skips APIs that are not
     * served.
     */
    List<MachineDeployment> deployments() {
        return Stream.of(MachineApi.values())
                .flatMap(api -> deployments(api).stream())
                .toList();
    }

    private List<MachineDeployment> deployments(MachineApi api) {
        var deployments = api.deployments(client).stream().map(this::tree).toList();
        if (deployments.isEmpty()) {
            return List.of();
        }
        var machines = deployments.stream()
                .map(MachineReading::namespace)
                .distinct()
                .flatMap(namespace -> api.machines(client, namespace).stream())
                .map(this::tree)
                .toList();
        var nodes = Pages.of(client.nodes())
                .collect(Collectors.toMap(node -> node.getMetadata().getName(), node -> node));
        var refusals = api == MachineApi.CLUSTER_API || machines.stream().allMatch(MachineReading::hasInstance)
                ? Map.<String, String>of()
                : refusals();
        return deployments.stream()
                .map(tree -> deployment(api, tree, machines, nodes, refusals))
                .sorted(Comparator.comparing(MachineDeployment::name))
                .toList();
    }

    private static String namespace(JsonNode tree) {
        return tree.path("metadata").path("namespace").asText();
    }

    /**
     * Returns the provider's latest instance creation error for each machine. The controller writes only terminal
     * errors to the machine's status, which excludes quota errors.
     */
    private Map<String, String> refusals() {
        var last = new TreeMap<String, Event>();
        client.v1()
                .events()
                .inNamespace(ApiNames.SYSTEM)
                .withField("involvedObject.kind", "Machine")
                .list()
                .getItems()
                .forEach(event -> last.merge(
                        event.getInvolvedObject().getName(),
                        event,
                        (one, other) -> timestamp(one).compareTo(timestamp(other)) > 0 ? one : other));
        return last.entrySet().stream()
                .filter(each -> each.getValue().getType().equals("Warning"))
                .filter(each -> !each.getValue().getMessage().endsWith(COMING))
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> each.getValue().getMessage().strip()));
    }

    private static String timestamp(Event event) {
        return Objects.toString(event.getLastTimestamp(), event.getMetadata().getCreationTimestamp());
    }

    private JsonNode tree(GenericKubernetesResource resource) {
        return client.getKubernetesSerialization().convertValue(resource, JsonNode.class);
    }

    private static MachineDeployment deployment(
            MachineApi api,
            JsonNode tree,
            List<JsonNode> machines,
            Map<String, Node> nodes,
            Map<String, String> refusals) {
        var metadata = tree.path("metadata");
        var spec = tree.path("spec");
        var status = tree.path("status");
        var selector = spec.path("selector").path("matchLabels");
        return new MachineDeployment(
                metadata.path("name").asText(),
                namespace(tree),
                api.maker(),
                metadata.path("labels")
                        .path(MachineDeployment.OWNER_LABEL)
                        .asText()
                        .equals(MachineDeployment.OWNER),
                metadata.path("annotations").properties().stream()
                        .anyMatch(each -> MachineDeployment.isAutoscalers(each.getKey())),
                new MachineDeployment.Wanted(
                        metadata.path("generation").asLong(),
                        spec.path("replicas").asInt(1),
                        MachineDeployment.kubelet(spec.path("template").path("spec")),
                        spec.path("paused").asBoolean()),
                new MachineDeployment.Status(
                        status.path("observedGeneration").asLong(),
                        status.path("replicas").asInt(),
                        status.path("updatedReplicas")
                                .asInt(status.path("upToDateReplicas").asInt()),
                        status.path("availableReplicas").asInt()),
                machines.stream()
                        .filter(machine -> namespace(machine).equals(namespace(tree)) && matches(selector, machine))
                        .map(machine -> machine(machine, nodes, refusals))
                        .sorted(Comparator.comparing(Machine::name))
                        .toList());
    }

    private static boolean matches(JsonNode selector, JsonNode machine) {
        var labels = machine.path("metadata").path("labels");
        return !selector.isEmpty()
                && selector.properties().stream()
                        .allMatch(label -> label.getValue().equals(labels.path(label.getKey())));
    }

    private static boolean hasInstance(JsonNode machine) {
        return !machine.path("status").path("addresses").isEmpty()
                || !machine.path("spec").path("providerID").asText().isEmpty();
    }

    private static Machine machine(JsonNode tree, Map<String, Node> nodes, Map<String, String> refusals) {
        var metadata = tree.path("metadata");
        var status = tree.path("status");
        var error = error(status);
        var name = metadata.path("name").asText();
        var deleted = metadata.path("deletionTimestamp").asText();
        return new Machine(
                name,
                MachineDeployment.kubelet(tree.path("spec")),
                Instant.parse(metadata.path("creationTimestamp").asText()),
                deleted.isEmpty() ? null : Instant.parse(deleted),
                StreamSupport.stream(metadata.path("finalizers").spliterator(), false)
                        .map(JsonNode::asText)
                        .toList(),
                error.isEmpty() && !hasInstance(tree) ? refusals.getOrDefault(name, "") : error,
                condition(status),
                hasInstance(tree),
                Optional.ofNullable(
                                nodes.get(status.path("nodeRef").path("name").asText()))
                        .map(MachineReading::node)
                        .orElse(null));
    }

    /**
     * Returns the provider message that Cluster API reports during provisioning, ignoring the generic NotReady reason.
     */
    private static String condition(JsonNode status) {
        return StreamSupport.stream(status.path("conditions").spliterator(), false)
                .filter(each -> BEFORE_INSTANCE.contains(each.path("type").asText()))
                .filter(each -> each.path("status").asText().equals("False")
                        && !each.path("reason").asText().equals("NotReady"))
                .map(each -> each.path("message").asText().strip())
                .filter(message -> !message.isEmpty())
                .findFirst()
                .orElse("");
    }

    /** Returns the terminal error from the status of either API. */
    private static String error(JsonNode status) {
        var older = status.path("deprecated").path("v1beta1");
        var reason =
                status.path("errorReason").asText(older.path("failureReason").asText());
        var message = status.path("errorMessage")
                .asText(older.path("failureMessage").asText())
                .strip();
        return reason.isEmpty() || message.isEmpty() ? reason + message : reason + ": " + message;
    }

    private static MachineNode node(Node node) {
        var ready = node.getStatus().getConditions().stream()
                .filter(condition -> condition.getType().equals("Ready"))
                .findFirst();
        return new MachineNode(
                node.getMetadata().getName(),
                node.getStatus().getNodeInfo().getKubeletVersion().replaceFirst("^v", ""),
                ready.map(NodeReading::problem).orElse(NodeReading.SILENT),
                Instant.parse(ready.map(NodeCondition::getLastTransitionTime)
                        .orElse(node.getMetadata().getCreationTimestamp())));
    }
}
