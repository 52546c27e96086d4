/** Simulated hosts and clusters, stored in files, that implement the interfaces of the real ones. */
@NullMarked
package dev.kubeone.simulation;

import org.jspecify.annotations.NullMarked;
