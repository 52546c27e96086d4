/** Connects to the Temporal server selected by flags, environment variables or a profile. */
@NullMarked
package dev.kubeone.client.server;

import org.jspecify.annotations.NullMarked;
