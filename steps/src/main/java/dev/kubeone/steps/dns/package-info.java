/** CoreDNS and name resolution on hosts. */
@NullMarked
package dev.kubeone.steps.dns;

import org.jspecify.annotations.NullMarked;
