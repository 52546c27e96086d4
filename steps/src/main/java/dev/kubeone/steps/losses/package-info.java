/** Guards against losing the settings or versions of an adopted cluster. */
@NullMarked
package dev.kubeone.steps.losses;

import org.jspecify.annotations.NullMarked;
