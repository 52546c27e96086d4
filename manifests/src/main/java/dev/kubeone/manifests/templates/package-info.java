/** The addons of a manifest, and the data and functions that KubeOne gives to their templates. */
@NullMarked
package dev.kubeone.manifests.templates;

import org.jspecify.annotations.NullMarked;
