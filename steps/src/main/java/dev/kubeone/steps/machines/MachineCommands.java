package dev.kubeone.steps.machines;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.MachinesAnswer;
import dev.kubeone.model.messages.MachinesAnswer.Deployment;
import dev.kubeone.model.messages.MachinesRequest;
import dev.kubeone.steps.kubernetes.machines.Machine;
import dev.kubeone.steps.kubernetes.machines.MachineDeployment;
import dev.kubeone.steps.kubernetes.machines.Machines;

/** Runs user commands on MachineDeployments, independently of the manifest. */
public record MachineCommands(Machines machines) {
    /**
     * Applies the requested change and returns the current state.
     *
     * @param id is the same for every attempt of the request
     * @throws OperatorException of kind USAGE if the MachineDeployment does not exist
     */
    public MachinesAnswer answer(MachinesRequest request, String id) {
        var name = request.machineDeployment();
        var there = switch (request.change()) {
            case NONE -> true;
            case SCALE -> machines.scale(name, request.replicas());
            case ROLLOUT -> machines.replaceAll(name, id);
            case PAUSE -> machines.pause(name, true);
            case RESUME -> machines.pause(name, false);
        };
        if (!there) {
            throw FailureKind.USAGE.error(
                    "change MachineDeployment " + name,
                    "",
                    "it does not exist in the cluster",
                    "list the MachineDeployments: kubeone-client machinedeployments list CLUSTER");
        }
        return new MachinesAnswer(
                machines.deployments().stream().map(MachineCommands::describe).toList());
    }

    private static Deployment describe(MachineDeployment deployment) {
        var wanted = deployment.wanted();
        return new Deployment(
                deployment.name(),
                wanted.replicas(),
                wanted.kubelet(),
                wanted.paused(),
                new MachineRollout(deployment, Hints.NONE).unfinished().orElse(""),
                deployment.machines().stream().map(MachineCommands::describe).toList());
    }

    private static MachinesAnswer.Machine describe(Machine machine) {
        var joined = machine.joined();
        var ready = joined.filter(node -> node.ready()).isPresent();
        var state = ready ? "Ready" : MachineRollout.lacks(machine);
        return new MachinesAnswer.Machine(
                machine.name(),
                joined.map(node -> node.kubelet()).orElse(machine.kubelet()),
                joined.map(node -> node.name()).orElse(""),
                machine.leaving().isPresent() ? "is being deleted" : state);
    }
}
