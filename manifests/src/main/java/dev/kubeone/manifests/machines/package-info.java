/** Rendering of worker sets as MachineDeployments. */
@NullMarked
package dev.kubeone.manifests.machines;

import org.jspecify.annotations.NullMarked;
