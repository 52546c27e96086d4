/** The status and maintenance of etcd over SSH, and the steps that make a full etcd writable again. */
@NullMarked
package dev.kubeone.steps.etcd.space;

import org.jspecify.annotations.NullMarked;
