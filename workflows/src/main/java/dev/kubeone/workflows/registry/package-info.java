/** The client of OCI registries, for images and charts. */
@NullMarked
package dev.kubeone.workflows.registry;

import org.jspecify.annotations.NullMarked;
