/** Node draining: pod selection, diagnosis of blocked evictions, and escalation. */
@NullMarked
package dev.kubeone.steps.drain;

import org.jspecify.annotations.NullMarked;
