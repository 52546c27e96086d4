/** The health of workloads, Services and admission webhooks. */
@NullMarked
package dev.kubeone.activities.kubernetes.workloads;

import org.jspecify.annotations.NullMarked;
