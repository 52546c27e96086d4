/** How a field of a manifest is declared: its annotation, its default, and the checks of single values. */
@NullMarked
package dev.kubeone.model.fields;

import org.jspecify.annotations.NullMarked;
