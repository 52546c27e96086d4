/** Reads Terraform outputs and merges them into the manifest tree. */
@NullMarked
package dev.kubeone.manifests.terraform;

import org.jspecify.annotations.NullMarked;
