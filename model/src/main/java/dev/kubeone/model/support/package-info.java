/** The parts of a support bundle. */
@NullMarked
package dev.kubeone.model.support;

import org.jspecify.annotations.NullMarked;
