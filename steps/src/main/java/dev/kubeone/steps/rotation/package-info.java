/** The steps that replace the CAs, the service account key and the encryption key. See docs/guides/rotation.md. */
@NullMarked
package dev.kubeone.steps.rotation;

import org.jspecify.annotations.NullMarked;
