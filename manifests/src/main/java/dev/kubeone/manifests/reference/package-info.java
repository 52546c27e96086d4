/** Generates the manifest reference from the declarations of the fields that are used for parsing. */
@NullMarked
package dev.kubeone.manifests.reference;

import org.jspecify.annotations.NullMarked;
