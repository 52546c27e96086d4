/** The cluster's ID, record and lock on its hosts, and the guards that depend on them. */
@NullMarked
package dev.kubeone.steps.record;

import org.jspecify.annotations.NullMarked;
