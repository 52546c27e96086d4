/** Cloud provider credentials: required variables, lookup and validation. */
@NullMarked
package dev.kubeone.manifests.credentials;

import org.jspecify.annotations.NullMarked;
