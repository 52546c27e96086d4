/** Edits YAML documents while preserving the comments, order and layout of unchanged content. */
@NullMarked
package dev.kubeone.manifests.yaml;

import org.jspecify.annotations.NullMarked;
