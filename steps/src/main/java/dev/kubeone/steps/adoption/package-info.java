/** Taking over a running cluster that KubeOne or kubeadm created. */
@NullMarked
package dev.kubeone.steps.adoption;

import org.jspecify.annotations.NullMarked;
