/** Metadata of backups, and the requests that manage them. */
@NullMarked
package dev.kubeone.model.backup;

import org.jspecify.annotations.NullMarked;
