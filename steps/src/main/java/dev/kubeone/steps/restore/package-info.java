/** The steps and guards that restore a backup. */
@NullMarked
package dev.kubeone.steps.restore;

import org.jspecify.annotations.NullMarked;
