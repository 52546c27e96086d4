/** Read-only observation of hosts and clusters. */
@NullMarked
package dev.kubeone.steps.observe;

import org.jspecify.annotations.NullMarked;
