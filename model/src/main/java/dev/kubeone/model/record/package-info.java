/** What a cluster records about itself, its lock, and what a worker knows about it. */
@NullMarked
package dev.kubeone.model.record;

import org.jspecify.annotations.NullMarked;
