/** The proxy settings of hosts and of the API server. */
@NullMarked
package dev.kubeone.steps.proxy;

import org.jspecify.annotations.NullMarked;
