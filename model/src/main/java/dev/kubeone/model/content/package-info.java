/** Seals and opens what users write. Workflow code only passes it on. */
@NullMarked
package dev.kubeone.model.content;

import org.jspecify.annotations.NullMarked;
