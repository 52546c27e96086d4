/** Rendering of worker sets as MachineDeployments. */
@NullMarked
package dev.kubeone.model.machines;

import org.jspecify.annotations.NullMarked;
