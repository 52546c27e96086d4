/** The activities of the {@code etcd} commands. */
@NullMarked
package dev.kubeone.activities.etcd;

import org.jspecify.annotations.NullMarked;
