/** Parsing and representation of the Kubernetes objects in manifests. */
@NullMarked
package dev.kubeone.catalog.objects;

import org.jspecify.annotations.NullMarked;
