/** The format of bundles, which contain the software for hosts without internet access. */
@NullMarked
package dev.kubeone.manifests.bundle;

import org.jspecify.annotations.NullMarked;
