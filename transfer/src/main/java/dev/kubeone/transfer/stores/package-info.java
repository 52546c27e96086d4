/** Configurable storage locations: a directory, or a bucket in an S3-compatible store. */
@NullMarked
package dev.kubeone.transfer.stores;

import org.jspecify.annotations.NullMarked;
