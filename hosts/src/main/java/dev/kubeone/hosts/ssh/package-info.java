/** Host access through a shell, over SSH or on this machine. This is the only package that depends on the SSH library. */
@NullMarked
package dev.kubeone.hosts.ssh;

import org.jspecify.annotations.NullMarked;
