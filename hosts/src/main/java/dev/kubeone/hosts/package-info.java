/** Host access over SSH: sessions, commands, remote jobs and secrets. Independent of Kubernetes. */
@NullMarked
package dev.kubeone.hosts;

import org.jspecify.annotations.NullMarked;
