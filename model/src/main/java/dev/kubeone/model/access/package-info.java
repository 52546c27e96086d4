/** Requests for a cluster's credentials, and their responses. */
@NullMarked
package dev.kubeone.model.access;

import org.jspecify.annotations.NullMarked;
