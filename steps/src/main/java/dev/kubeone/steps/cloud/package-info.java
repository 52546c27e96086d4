/** Integration with cloud controller managers. */
@NullMarked
package dev.kubeone.steps.cloud;

import org.jspecify.annotations.NullMarked;
