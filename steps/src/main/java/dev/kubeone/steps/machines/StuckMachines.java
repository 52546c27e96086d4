package dev.kubeone.steps.machines;

import dev.kubeone.steps.kubernetes.machines.Machine;
import dev.kubeone.steps.kubernetes.machines.Machine.MachineNode;
import dev.kubeone.steps.kubernetes.machines.MachineDeployment;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds machines that are stuck in provisioning or deletion, with a separate timeout for each cause. Has no side
 * effects.
 *
 * @param began the start of the wait; no timer starts earlier, so a retry has the full timeout
 */
public record StuckMachines(MachineDeployment deployment, Hints hints, Instant began, Instant now) {
    /** The controller clears an error if its next attempt succeeds. */
    private static final Duration ERROR = Duration.ofSeconds(30);

    private static final Duration NOTICED = Duration.ofMinutes(2);

    /** Shorter than the controller's join timeout, after which it replaces the machine. */
    private static final Duration JOINED = Duration.ofMinutes(10);

    private static final Duration READY = Duration.ofMinutes(10);
    private static final Duration GONE = Duration.ofMinutes(30);

    /** Returns the first problem. Errors reported on a machine take precedence over inferred ones. */
    public Optional<StalledRollout> find() {
        var machines = deployment.machines();
        return Stream.of(
                        paused(),
                        machines.stream().flatMap(machine -> refused(machine).stream()),
                        unnoticed(),
                        machines.stream().flatMap(machine -> late(machine).stream()),
                        machines.stream().flatMap(machine -> staying(machine).stream()))
                .flatMap(each -> each)
                .findFirst();
    }

    private Stream<StalledRollout> paused() {
        return deployment.wanted().paused()
                ? Stream.of(new StalledRollout(
                        "MachineDeployment " + deployment.name() + " is paused",
                        "resume it: " + kubectl("patch", deployment.maker().machineDeployments(), deployment.name())
                                + " --type merge -p '{\"spec\":{\"paused\":false}}'"))
                : Stream.of();
    }

    private Optional<StalledRollout> refused(Machine machine) {
        return machine.error().isEmpty() || !over(ERROR, machine.madeAt())
                ? Optional.empty()
                : Optional.of(new StalledRollout(
                        "machine " + machine.name() + ": " + machine.error(),
                        "fix the cause of the provider error (quota, image, credentials, size), then "
                                + again(machine)));
    }

    private Stream<StalledRollout> unnoticed() {
        var wanted = deployment.wanted();
        var none = deployment.machines().isEmpty() && wanted.replicas() > 0;
        return (deployment.status().seen() < wanted.generation() || none) && over(NOTICED, began)
                ? Stream.of(new StalledRollout(
                        deployment.maker().title() + " is not reconciling MachineDeployment " + deployment.name()
                                + hints.ofController(),
                        "check that it is running and read its logs: kubectl -n "
                                + deployment.maker().namespace() + " logs "
                                + deployment.maker().workload().toLowerCase(Locale.ROOT)))
                : Stream.of();
    }

    private Optional<StalledRollout> late(Machine machine) {
        if (machine.leaving().isPresent()) {
            return Optional.empty();
        }
        var node = machine.joined();
        if (node.isEmpty()) {
            return over(JOINED, machine.madeAt()) ? Optional.of(notJoined(machine)) : Optional.empty();
        }
        return node.filter(each -> !each.ready() && over(READY, each.since())).map(each -> notReady(machine, each));
    }

    private StalledRollout notJoined(Machine machine) {
        return machine.instance()
                ? new StalledRollout(
                        "machine " + machine.name() + " has an instance but no node after " + JOINED.toMinutes()
                                + " minutes; it failed to boot or to join" + hints.of(machine),
                        "check the instance's console, /var/log/cloud-init-output.log and connectivity to the API"
                                + " endpoint; then " + again(machine))
                : new StalledRollout(
                        "machine " + machine.name() + " has no instance after " + JOINED.toMinutes() + " minutes"
                                + (machine.making().isEmpty() ? "" : ": " + machine.making()),
                        "check its events: " + describe(machine));
    }

    private static StalledRollout notReady(Machine machine, MachineNode node) {
        return new StalledRollout(
                "node " + node.name() + " of machine " + machine.name() + " is not Ready: " + node.problem(),
                "check kubectl describe node " + node.name() + " and the kubelet log on the node, then retry");
    }

    private Optional<StalledRollout> staying(Machine machine) {
        return machine.leaving()
                .filter(since -> over(GONE, since))
                .map(since -> new StalledRollout(
                        "machine " + machine.name() + " has been terminating since " + since + "; pending finalizers: "
                                + String.join(", ", machine.finalizers()) + hints.of(machine),
                        "check whether a PodDisruptionBudget blocks the drain or the provider has not deleted the instance: "
                                + describe(machine) + "; then retry"));
    }

    private String again(Machine machine) {
        return "replace the machine: " + kubectl("delete", deployment.maker().machines(), machine.name())
                + "; then retry";
    }

    private String describe(Machine machine) {
        return kubectl("describe", deployment.maker().machines(), machine.name());
    }

    private String kubectl(String verb, String kind, String name) {
        return "kubectl -n " + deployment.namespace() + " " + verb + " " + kind + " " + name;
    }

    private boolean over(Duration limit, Instant since) {
        var from = since.isBefore(began) ? began : since;
        return from.plus(limit).isBefore(now);
    }
}
