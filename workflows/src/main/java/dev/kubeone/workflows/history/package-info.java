/** What the retained runs of a cluster show about its hosts. */
@NullMarked
package dev.kubeone.workflows.history;

import org.jspecify.annotations.NullMarked;
