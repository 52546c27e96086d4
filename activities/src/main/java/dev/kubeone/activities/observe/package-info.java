/** Activities that observe hosts over SSH and clusters through the Kubernetes API. */
@NullMarked
package dev.kubeone.activities.observe;

import org.jspecify.annotations.NullMarked;
