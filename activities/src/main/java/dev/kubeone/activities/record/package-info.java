/** The worker's copy of each cluster's record, and the locks that it renews. */
@NullMarked
package dev.kubeone.activities.record;

import org.jspecify.annotations.NullMarked;
