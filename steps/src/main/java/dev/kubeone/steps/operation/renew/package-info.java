/** The renewal of certificates on request. */
@NullMarked
package dev.kubeone.steps.operation.renew;

import org.jspecify.annotations.NullMarked;
