/** Gates and guards for workloads. */
@NullMarked
package dev.kubeone.steps.workloads;

import org.jspecify.annotations.NullMarked;
