/** Machine-readable output in JSON or YAML. */
@NullMarked
package dev.kubeone.client.output;

import org.jspecify.annotations.NullMarked;
