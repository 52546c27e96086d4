/** Serializes a manifest to YAML. */
@NullMarked
package dev.kubeone.manifests.writing;

import org.jspecify.annotations.NullMarked;
