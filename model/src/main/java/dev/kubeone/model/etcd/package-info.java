/** The requests and results of the {@code etcd} commands that inspect and maintain a cluster's etcd. */
@NullMarked
package dev.kubeone.model.etcd;

import org.jspecify.annotations.NullMarked;
