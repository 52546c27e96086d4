/** Field tables of the manifest, one per record. They drive parsing, defaulting, validation and documentation. */
@NullMarked
package dev.kubeone.manifests.fields;

import org.jspecify.annotations.NullMarked;
