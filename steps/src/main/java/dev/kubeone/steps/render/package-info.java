/** Helpers for rendering YAML. */
@NullMarked
package dev.kubeone.steps.render;

import org.jspecify.annotations.NullMarked;
