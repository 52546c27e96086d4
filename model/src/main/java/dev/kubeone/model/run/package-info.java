/** The observable state of a run: states, progress, decisions and reports. */
@NullMarked
package dev.kubeone.model.run;

import org.jspecify.annotations.NullMarked;
