/** Collects and writes a support bundle. */
@NullMarked
package dev.kubeone.client.support;

import org.jspecify.annotations.NullMarked;
