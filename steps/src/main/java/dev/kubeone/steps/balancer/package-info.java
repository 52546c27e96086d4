/** The built-in API endpoint: keepalived and haproxy on the control planes. See docs/guides/endpoint.md. */
@NullMarked
package dev.kubeone.steps.balancer;

import org.jspecify.annotations.NullMarked;
