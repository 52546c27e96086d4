/** Parses YAML text into a validated manifest. */
@NullMarked
package dev.kubeone.manifests.reading;

import org.jspecify.annotations.NullMarked;
