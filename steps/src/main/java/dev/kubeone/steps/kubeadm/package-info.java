/** Renders the kubeadm, kubelet and kube-proxy configuration. */
@NullMarked
package dev.kubeone.steps.kubeadm;

import org.jspecify.annotations.NullMarked;
