/** MachineDeployments: desired state, rollout progress and diagnosis. */
@NullMarked
package dev.kubeone.steps.machines;

import org.jspecify.annotations.NullMarked;
