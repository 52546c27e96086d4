/** Host firewalls and ports. */
@NullMarked
package dev.kubeone.steps.firewall;

import org.jspecify.annotations.NullMarked;
