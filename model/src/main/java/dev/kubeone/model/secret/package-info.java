/** Secret references, which are transmitted and stored in place of secret values. */
@NullMarked
package dev.kubeone.model.secret;

import org.jspecify.annotations.NullMarked;
