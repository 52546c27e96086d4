/** Generates the manifest reference from the field tables that are used for parsing. */
@NullMarked
package dev.kubeone.manifests.reference;

import org.jspecify.annotations.NullMarked;
