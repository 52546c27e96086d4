/** Version skew, upgrade paths and removed APIs. */
@NullMarked
package dev.kubeone.steps.versions;

import org.jspecify.annotations.NullMarked;
