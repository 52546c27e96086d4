/** Where an etcd member stores its data, and how it is restarted without losing any. */
@NullMarked
package dev.kubeone.steps.etcd.storage;

import org.jspecify.annotations.NullMarked;
