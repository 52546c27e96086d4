/** Serializes a manifest to YAML. */
@NullMarked
package dev.kubeone.model.manifest.writing;

import org.jspecify.annotations.NullMarked;
