/** Cluster components other than Kubernetes itself, each defined by one catalog directory. */
@NullMarked
package dev.kubeone.catalog.components;

import org.jspecify.annotations.NullMarked;
