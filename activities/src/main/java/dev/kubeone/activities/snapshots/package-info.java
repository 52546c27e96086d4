/** The files of backups, outside the cluster's hosts. */
@NullMarked
package dev.kubeone.activities.snapshots;

import org.jspecify.annotations.NullMarked;
