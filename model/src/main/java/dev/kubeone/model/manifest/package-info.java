/**
 * The manifest, which describes the desired state of a cluster. Parsing, defaulting and validation turn a YAML file
 * into these records.
 */
@NullMarked
package dev.kubeone.model.manifest;

import org.jspecify.annotations.NullMarked;
