/** Pure functions that format plans, statuses and reports as lines of text. */
@NullMarked
package dev.kubeone.client.text;

import org.jspecify.annotations.NullMarked;
