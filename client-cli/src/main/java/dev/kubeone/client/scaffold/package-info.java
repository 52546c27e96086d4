/** Generates the initial files for a new cluster. */
@NullMarked
package dev.kubeone.client.scaffold;

import org.jspecify.annotations.NullMarked;
