/** Template rendering and release management through the native Helm library. */
@NullMarked
package dev.kubeone.helm;

import org.jspecify.annotations.NullMarked;
