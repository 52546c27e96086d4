/** The kubelet, its files and its static pods. */
@NullMarked
package dev.kubeone.steps.kubelet;

import org.jspecify.annotations.NullMarked;
