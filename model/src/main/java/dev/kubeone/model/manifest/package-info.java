/**
 * The manifest, which describes the desired state of a cluster. Parsing, defaulting and validation turn a YAML file
 * into these records. Their {@code @param} texts are the manifest reference. An absent field without a default is an empty
 * string or collection, or null if the component is nullable.
 */
@NullMarked
package dev.kubeone.model.manifest;

import org.jspecify.annotations.NullMarked;
