/** Collects the packages and charts of a bundle, and determines its images. */
@NullMarked
package dev.kubeone.activities.bundle;

import org.jspecify.annotations.NullMarked;
