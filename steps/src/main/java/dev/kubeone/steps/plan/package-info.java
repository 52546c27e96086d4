/** Types used in planning: cluster views, guards and problems. */
@NullMarked
package dev.kubeone.steps.plan;

import org.jspecify.annotations.NullMarked;
