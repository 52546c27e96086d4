/** The command {@code lab compare}: reports what an upstream manifest has and a component of the catalog lacks. */
@NullMarked
package dev.kubeone.lab.compare;

import org.jspecify.annotations.NullMarked;
