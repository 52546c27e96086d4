/** The connection to an API server, and what all requests share: time limits, retries, pages and watches. */
@NullMarked
package dev.kubeone.activities.kubernetes.api;

import org.jspecify.annotations.NullMarked;
