/** Reboots hosts with the phases of a patch. */
@NullMarked
package dev.kubeone.steps.operation.reboot;

import org.jspecify.annotations.NullMarked;
