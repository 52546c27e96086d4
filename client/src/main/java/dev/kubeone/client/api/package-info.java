/** The entry point for Java programs that start and follow runs. */
@NullMarked
package dev.kubeone.client.api;

import org.jspecify.annotations.NullMarked;
