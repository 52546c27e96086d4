/** Notifications to external systems. */
@NullMarked
package dev.kubeone.activities.notices;

import org.jspecify.annotations.NullMarked;
