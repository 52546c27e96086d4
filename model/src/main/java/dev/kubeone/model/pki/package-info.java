/** A cluster's certificates, and the rotation of its credentials. */
@NullMarked
package dev.kubeone.model.pki;

import org.jspecify.annotations.NullMarked;
