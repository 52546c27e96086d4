/** The load balancers and volumes that a cluster has created at its provider. */
@NullMarked
package dev.kubeone.activities.kubernetes.cloud;

import org.jspecify.annotations.NullMarked;
