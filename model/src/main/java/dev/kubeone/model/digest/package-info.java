/** Digests of files and payloads. */
@NullMarked
package dev.kubeone.model.digest;

import org.jspecify.annotations.NullMarked;
