/** Pods and why they do not run, probe pods, and the Jobs of hooks. */
@NullMarked
package dev.kubeone.activities.kubernetes.pods;

import org.jspecify.annotations.NullMarked;
