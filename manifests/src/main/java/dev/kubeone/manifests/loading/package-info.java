/** Loads a manifest and packs the files and secrets that are sent to the worker with it. */
@NullMarked
package dev.kubeone.manifests.loading;

import org.jspecify.annotations.NullMarked;
