/** Downloads Helm charts. Credentials stay in memory and are never passed to Helm, which would store them. */
@NullMarked
package dev.kubeone.activities.charts;

import org.jspecify.annotations.NullMarked;
