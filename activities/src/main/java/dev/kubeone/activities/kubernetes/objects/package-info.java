/** Compares and applies objects, and records which set they belong to. */
@NullMarked
package dev.kubeone.activities.kubernetes.objects;

import org.jspecify.annotations.NullMarked;
