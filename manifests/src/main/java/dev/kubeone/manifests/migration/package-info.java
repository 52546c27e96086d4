/** Migrates manifests to newer versions of the format, one version at a time. */
@NullMarked
package dev.kubeone.manifests.migration;

import org.jspecify.annotations.NullMarked;
