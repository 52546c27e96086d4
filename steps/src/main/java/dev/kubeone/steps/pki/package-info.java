/** CAs, keys and certificates. */
@NullMarked
package dev.kubeone.steps.pki;

import org.jspecify.annotations.NullMarked;
