/** The client of OCI registries, for images and charts. */
@NullMarked
package dev.kubeone.transfer.registry;

import org.jspecify.annotations.NullMarked;
