/** The Kubernetes API adapter, which connects to clusters over SSH. */
@NullMarked
package dev.kubeone.activities.kubernetes;

import org.jspecify.annotations.NullMarked;
