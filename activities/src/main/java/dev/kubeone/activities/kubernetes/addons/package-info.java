/** Deploys and prunes addons and Helm releases, which can take objects over from each other. */
@NullMarked
package dev.kubeone.activities.kubernetes.addons;

import org.jspecify.annotations.NullMarked;
