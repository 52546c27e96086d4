/** The worker's parts of a support bundle. */
@NullMarked
package dev.kubeone.activities.support;

import org.jspecify.annotations.NullMarked;
