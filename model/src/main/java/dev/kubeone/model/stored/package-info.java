/** Upgrades the JSON that earlier releases have stored, so that the records know only the current format. */
@NullMarked
package dev.kubeone.model.stored;

import org.jspecify.annotations.NullMarked;
