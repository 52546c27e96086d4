/** Files that a manifest references, and validation of their content. */
@NullMarked
package dev.kubeone.manifests.files;

import org.jspecify.annotations.NullMarked;
