/** etcd: health, membership and snapshots. */
@NullMarked
package dev.kubeone.steps.etcd;

import org.jspecify.annotations.NullMarked;
