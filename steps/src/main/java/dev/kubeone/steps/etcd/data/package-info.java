/** Reading and replacing the data of etcd members, for a restore and for a recovery from lost quorum. */
@NullMarked
package dev.kubeone.steps.etcd.data;

import org.jspecify.annotations.NullMarked;
