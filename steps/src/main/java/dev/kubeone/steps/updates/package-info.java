/** Operating system updates and reboots. */
@NullMarked
package dev.kubeone.steps.updates;

import org.jspecify.annotations.NullMarked;
