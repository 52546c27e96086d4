/** The limits on input. */
@NullMarked
package dev.kubeone.catalog.limits;

import org.jspecify.annotations.NullMarked;
