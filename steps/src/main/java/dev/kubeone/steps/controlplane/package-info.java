/** Configuration and health of the control plane components. */
@NullMarked
package dev.kubeone.steps.controlplane;

import org.jspecify.annotations.NullMarked;
