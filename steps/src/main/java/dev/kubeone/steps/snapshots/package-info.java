/** The store of backups, and the objects in etcd snapshots. */
@NullMarked
package dev.kubeone.steps.snapshots;

import org.jspecify.annotations.NullMarked;
