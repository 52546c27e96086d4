/** Installs operating system updates and reboots hosts, one batch at a time. */
@NullMarked
package dev.kubeone.steps.operation.patch;

import org.jspecify.annotations.NullMarked;
