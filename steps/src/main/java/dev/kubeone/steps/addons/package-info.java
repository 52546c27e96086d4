/** Steps and guards for components and addons. */
@NullMarked
package dev.kubeone.steps.addons;

import org.jspecify.annotations.NullMarked;
