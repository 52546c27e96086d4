/** The objects that kubeadm creates: CoreDNS, kube-proxy and bootstrap tokens. */
@NullMarked
package dev.kubeone.activities.kubernetes.kubeadm;

import org.jspecify.annotations.NullMarked;
