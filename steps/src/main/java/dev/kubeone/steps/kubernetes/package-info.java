/** Interfaces and value types for the Kubernetes API operations that steps and observers use. */
@NullMarked
package dev.kubeone.steps.kubernetes;

import org.jspecify.annotations.NullMarked;
