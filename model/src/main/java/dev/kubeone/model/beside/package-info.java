/** Access to local files referenced by a manifest. */
@NullMarked
package dev.kubeone.model.beside;

import org.jspecify.annotations.NullMarked;
