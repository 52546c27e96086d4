/** kubeadm init and kubeadm join. */
@NullMarked
package dev.kubeone.steps.join;

import org.jspecify.annotations.NullMarked;
