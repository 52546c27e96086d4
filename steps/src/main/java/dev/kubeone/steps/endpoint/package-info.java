/** The API endpoint. */
@NullMarked
package dev.kubeone.steps.endpoint;

import org.jspecify.annotations.NullMarked;
