/** The operator's backup key, and archive files on this machine. */
@NullMarked
package dev.kubeone.client.backup;

import org.jspecify.annotations.NullMarked;
