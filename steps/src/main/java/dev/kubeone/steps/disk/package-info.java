/** Filesystems of hosts. */
@NullMarked
package dev.kubeone.steps.disk;

import org.jspecify.annotations.NullMarked;
