/** Cloud provider credentials: required variables, lookup and validation. */
@NullMarked
package dev.kubeone.model.credentials;

import org.jspecify.annotations.NullMarked;
