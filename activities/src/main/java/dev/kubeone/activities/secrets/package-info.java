/** Decryption of sealed values with the worker's key. */
@NullMarked
package dev.kubeone.activities.secrets;

import org.jspecify.annotations.NullMarked;
