/** Metadata and storage of etcd snapshots. */
@NullMarked
package dev.kubeone.steps.snapshots;

import org.jspecify.annotations.NullMarked;
