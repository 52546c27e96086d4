/** Collects a host's logs for a support bundle. */
@NullMarked
package dev.kubeone.steps.support;

import org.jspecify.annotations.NullMarked;
