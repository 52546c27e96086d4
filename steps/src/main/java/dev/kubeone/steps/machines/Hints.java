package dev.kubeone.steps.machines;

import dev.kubeone.steps.kubernetes.ClusterApi;
import dev.kubeone.steps.kubernetes.machines.Machine;
import dev.kubeone.steps.kubernetes.machines.MachineDeployment;
import dev.kubeone.steps.kubernetes.pods.Budget;
import dev.kubeone.steps.kubernetes.pods.NodePod;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Diagnostic information about machines that are not joining or not being deleted.
 *
 * @param machines a message for each affected machine, by name
 * @param controller why the machine controller is unavailable, or ""
 */
public record Hints(Map<String, String> machines, String controller) {
    public static final Hints NONE = new Hints(Map.of(), "");

    public Hints {
        machines = Map.copyOf(machines);
    }

    /** Makes no API requests if all machines are progressing. */
    public static Hints of(ClusterApi api, MachineDeployment deployment) {
        var machines = new TreeMap<String, String>();
        waitingToJoin(deployment).forEach(machine -> machines.put(machine.name(), asked(api)));
        deployment.machines().stream()
                .filter(machine -> machine.leaving().isPresent())
                .forEach(machine ->
                        machine.joined().ifPresent(node -> machines.put(machine.name(), held(api, node.name()))));
        machines.values().removeIf(String::isEmpty);
        var unseen = deployment.status().seen() < deployment.wanted().generation()
                || deployment.machines().isEmpty();
        return new Hints(
                machines,
                unseen
                        ? api.workloads()
                                .whyNotAvailable(
                                        deployment.maker().namespace(),
                                        deployment.maker().workload())
                                .orElse("")
                        : "");
    }

    private static List<Machine> waitingToJoin(MachineDeployment deployment) {
        return deployment.machines().stream()
                .filter(machine -> machine.leaving().isEmpty() && machine.instance())
                .filter(machine -> machine.joined().isEmpty())
                .toList();
    }

    private static String asked(ClusterApi api) {
        var requests = api.machines().requestsToJoin();
        return requests.isEmpty()
                ? ""
                : "these CertificateSigningRequests are pending approval: " + String.join(", ", requests);
    }

    private static String held(ClusterApi api, String node) {
        var pods = api.drains().podsOn(node);
        return api.drains().budgets().stream()
                .filter(budget -> budget.allowed() == 0)
                .filter(budget -> pods.stream().anyMatch(budget::covers))
                .map(budget -> held(budget, pods))
                .collect(Collectors.joining("; "));
    }

    private static String held(Budget budget, List<NodePod> pods) {
        var kept = pods.stream().filter(budget::covers).map(NodePod::key).collect(Collectors.joining(", "));
        return "PodDisruptionBudget " + budget.key() + " (" + budget.rule() + ") blocks eviction of " + kept;
    }

    /** Returns the hint prefixed with "; ", or "" if there is none. */
    public String of(Machine machine) {
        var hint = machines.getOrDefault(machine.name(), "");
        return hint.isEmpty() ? "" : "; " + hint;
    }

    String ofController() {
        return controller.isEmpty() ? "" : ": " + controller;
    }
}
