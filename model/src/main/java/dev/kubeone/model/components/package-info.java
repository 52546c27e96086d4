/** Selection of the catalog components that a manifest enables. */
@NullMarked
package dev.kubeone.model.components;

import org.jspecify.annotations.NullMarked;
