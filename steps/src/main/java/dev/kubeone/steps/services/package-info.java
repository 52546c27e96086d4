/** kube-proxy and Services. */
@NullMarked
package dev.kubeone.steps.services;

import org.jspecify.annotations.NullMarked;
