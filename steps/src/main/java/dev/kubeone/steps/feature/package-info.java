/** The contract of features: what a cluster has because of its manifest. */
@NullMarked
package dev.kubeone.steps.feature;

import org.jspecify.annotations.NullMarked;
