/** A cluster's schedule as the Temporal server stores it, and the activities that keep its manifest current. */
@NullMarked
package dev.kubeone.workflows.schedules;

import org.jspecify.annotations.NullMarked;
