/** The manifest's scripts and Jobs around a drain. */
@NullMarked
package dev.kubeone.steps.hooks;

import org.jspecify.annotations.NullMarked;
