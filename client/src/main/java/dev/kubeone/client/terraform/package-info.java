/** Reads Terraform outputs from a file, standard input, a state file or the Terraform CLI. */
@NullMarked
package dev.kubeone.client.terraform;

import org.jspecify.annotations.NullMarked;
