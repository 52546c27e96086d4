/** Reads the files that are bundled with the product. */
@NullMarked
package dev.kubeone.catalog.resources;

import org.jspecify.annotations.NullMarked;
