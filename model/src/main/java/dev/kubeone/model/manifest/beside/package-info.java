/** Files that a manifest references, and validation of their content. */
@NullMarked
package dev.kubeone.model.manifest.beside;

import org.jspecify.annotations.NullMarked;
