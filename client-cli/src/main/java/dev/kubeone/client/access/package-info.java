/** Gives an operator access to a cluster: client certificates, the SSH proxy and the Web UI. */
@NullMarked
package dev.kubeone.client.access;

import org.jspecify.annotations.NullMarked;
