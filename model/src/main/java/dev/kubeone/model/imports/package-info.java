/** What {@code config import} requests and receives. */
@NullMarked
package dev.kubeone.model.imports;

import org.jspecify.annotations.NullMarked;
