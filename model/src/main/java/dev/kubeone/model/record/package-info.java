/** What a cluster records about itself, and its lock. */
@NullMarked
package dev.kubeone.model.record;

import org.jspecify.annotations.NullMarked;
