/** Reboots hosts with the sequence of a patch. */
@NullMarked
package dev.kubeone.steps.operation.reboot;

import org.jspecify.annotations.NullMarked;
