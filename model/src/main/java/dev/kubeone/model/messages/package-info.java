/** Input and result records for workflows, updates and activities. Fields can be added but are never repurposed. */
@NullMarked
package dev.kubeone.model.messages;

import org.jspecify.annotations.NullMarked;
