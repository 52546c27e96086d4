/** The files that the manifest puts on hosts. */
@NullMarked
package dev.kubeone.steps.files;

import org.jspecify.annotations.NullMarked;
