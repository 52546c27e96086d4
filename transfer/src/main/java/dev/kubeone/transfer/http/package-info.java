/** Outgoing HTTP of the client and the worker, with one proxy and CA configuration. */
@NullMarked
package dev.kubeone.transfer.http;

import org.jspecify.annotations.NullMarked;
