/** The age v1 file format (age-encryption.org/v1) with X25519 keys, as read and written by the {@code age} tool. */
@NullMarked
package dev.kubeone.sealing.age;

import org.jspecify.annotations.NullMarked;
