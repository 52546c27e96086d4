/**
 * Schema-driven parsing of YAML trees. Handles types, locations and diagnostics, and is independent of the cluster model.
 */
@NullMarked
package dev.kubeone.manifests.schema;

import org.jspecify.annotations.NullMarked;
