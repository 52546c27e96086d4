/** The JSON mapper for the records of the model, within one process. */
@NullMarked
package dev.kubeone.model.json;

import org.jspecify.annotations.NullMarked;
