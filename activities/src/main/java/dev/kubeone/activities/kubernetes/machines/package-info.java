/** The MachineDeployments of machine-controller and Cluster API. */
@NullMarked
package dev.kubeone.activities.kubernetes.machines;

import org.jspecify.annotations.NullMarked;
