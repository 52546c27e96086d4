/** Data that varies by Kubernetes release. */
@NullMarked
package dev.kubeone.catalog.releases;

import org.jspecify.annotations.NullMarked;
