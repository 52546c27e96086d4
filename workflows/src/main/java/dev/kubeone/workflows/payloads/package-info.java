/** External storage for payloads that are too large for a history, verified on retrieval. */
@NullMarked
package dev.kubeone.workflows.payloads;

import org.jspecify.annotations.NullMarked;
