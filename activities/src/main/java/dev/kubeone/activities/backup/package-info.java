/** The encrypted backup store, and the activities that use it. */
@NullMarked
package dev.kubeone.activities.backup;

import org.jspecify.annotations.NullMarked;
