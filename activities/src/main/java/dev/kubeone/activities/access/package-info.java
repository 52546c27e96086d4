/** The activities that return a cluster's credentials and health. */
@NullMarked
package dev.kubeone.activities.access;

import org.jspecify.annotations.NullMarked;
