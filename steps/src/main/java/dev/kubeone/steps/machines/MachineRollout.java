package dev.kubeone.steps.machines;

import dev.kubeone.steps.kubernetes.machines.Machine;
import dev.kubeone.steps.kubernetes.machines.MachineDeployment;
import java.util.List;
import java.util.Optional;

/** Computes the rollout progress of a MachineDeployment. Has no side effects. */
public record MachineRollout(MachineDeployment deployment, Hints hints) {
    /**
     * Returns a status such as "3 of 5 machines at v1.34.4, waiting for machine X: …", or empty if the rollout is
     * complete.
     */
    public Optional<String> unfinished() {
        var why = why();
        return why.isEmpty() ? Optional.empty() : Optional.of(progress() + ", " + why);
    }

    private String progress() {
        var wanted = deployment.wanted();
        var there = deployment.machines().stream().filter(this::whole).count();
        return there + " of " + wanted.replicas() + " machines at v" + wanted.kubelet();
    }

    private String why() {
        var wanted = deployment.wanted();
        var status = deployment.status();
        if (status.seen() < wanted.generation()) {
            return "waiting for " + deployment.maker().title() + " to observe the change" + hints.ofController();
        }
        var late = deployment.machines().stream()
                .filter(machine -> machine.leaving().isEmpty() && !whole(machine))
                .filter(machine -> machine.kubelet().equals(wanted.kubelet()))
                .findFirst();
        if (late.isPresent()) {
            return "waiting for machine " + late.get().name() + ": " + lacks(late.get()) + hints.of(late.get());
        }
        var old = deployment.machines().stream().filter(each -> !whole(each)).toList();
        if (!old.isEmpty()) {
            return waitingForOld(old);
        }
        if (deployment.machines().size() != wanted.replicas() || status.replicas() != wanted.replicas()) {
            return "waiting for " + deployment.maker().title() + " to scale to " + wanted.replicas() + " machines from "
                    + deployment.machines().size();
        }
        if (status.updated() < wanted.replicas()) {
            return "waiting for " + (wanted.replicas() - status.updated())
                    + " machines with an older template to be replaced";
        }
        return status.available() < wanted.replicas()
                ? "waiting for " + (wanted.replicas() - status.available()) + " machines to be available"
                : "";
    }

    private String waitingForOld(List<Machine> old) {
        return old.stream()
                .filter(machine -> machine.leaving().isPresent())
                .findFirst()
                .map(machine -> "waiting for machine " + machine.name() + " to be deleted" + hints.of(machine))
                .orElse("waiting for " + old.size() + " older machines to be replaced");
    }

    /** Whether the machine is Ready, up to date and not being deleted. */
    private boolean whole(Machine machine) {
        return machine.leaving().isEmpty()
                && machine.joined()
                        .filter(node -> node.ready()
                                && node.kubelet().equals(deployment.wanted().kubelet()))
                        .isPresent();
    }

    static String lacks(Machine machine) {
        if (!machine.error().isEmpty()) {
            return machine.error();
        }
        return machine.joined()
                .map(node -> node.ready()
                        ? "its node runs v" + node.kubelet()
                        : "its node " + node.name() + " is not Ready: " + node.problem())
                .orElse(
                        machine.instance()
                                ? "its instance has not joined the cluster"
                                : "the provider has not created its instance"
                                        + (machine.making().isEmpty() ? "" : ": " + machine.making()));
    }
}
