/** The adoption of a running cluster. */
@NullMarked
package dev.kubeone.steps.operation.adopt;

import org.jspecify.annotations.NullMarked;
