/** containerd. */
@NullMarked
package dev.kubeone.steps.runtime;

import org.jspecify.annotations.NullMarked;
