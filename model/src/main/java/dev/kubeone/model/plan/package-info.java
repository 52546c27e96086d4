/** The plan: the difference between manifest and facts, as data. The same plan is displayed, stored and executed. */
@NullMarked
package dev.kubeone.model.plan;

import org.jspecify.annotations.NullMarked;
