/** Encryption of Secrets at rest. */
@NullMarked
package dev.kubeone.steps.encryption;

import org.jspecify.annotations.NullMarked;
