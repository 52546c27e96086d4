/** Manifest fields that are accepted but not implemented in this version. */
@NullMarked
package dev.kubeone.model.manifest.gaps;

import org.jspecify.annotations.NullMarked;
