/** What planning works with: views of the cluster, guards and problems. */
@NullMarked
package dev.kubeone.steps.plan;

import org.jspecify.annotations.NullMarked;
