/** The operating system of hosts. */
@NullMarked
package dev.kubeone.steps.os;

import org.jspecify.annotations.NullMarked;
