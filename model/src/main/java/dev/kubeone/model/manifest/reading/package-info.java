/** Parses YAML text into a validated manifest. */
@NullMarked
package dev.kubeone.model.manifest.reading;

import org.jspecify.annotations.NullMarked;
