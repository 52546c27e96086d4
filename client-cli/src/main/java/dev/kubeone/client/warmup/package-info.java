/** A training run that the launcher executes once to create the class data archive. */
@NullMarked
package dev.kubeone.client.warmup;

import org.jspecify.annotations.NullMarked;
