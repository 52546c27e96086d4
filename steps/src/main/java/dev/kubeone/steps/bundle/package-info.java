/** Supplies hosts without internet access with the packages and images of a bundle. */
@NullMarked
package dev.kubeone.steps.bundle;

import org.jspecify.annotations.NullMarked;
