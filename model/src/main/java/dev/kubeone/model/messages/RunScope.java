package dev.kubeone.model.messages;

/**
 * The options that limit what an install, upgrade or apply changes. See {@link RunOptions}.
 *
 * @param keepMachineDeployments whether existing MachineDeployments are left as they are, regardless of the manifest
 * @param upgradeMachineKubelets whether all MachineDeployments get the cluster's version, including unmanaged ones
 * @param skipNewMachineDeployments whether missing MachineDeployments are not created
 * @param newMachineDeploymentsOnInit whether they are created only by the run that initializes the cluster
 * @param prepareOnly whether hosts that are not nodes are prepared, but neither initialized nor joined
 */
public record RunScope(
        boolean keepMachineDeployments,
        boolean upgradeMachineKubelets,
        boolean skipNewMachineDeployments,
        boolean newMachineDeploymentsOnInit,
        boolean prepareOnly) {}
