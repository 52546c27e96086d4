/** What the tests of all modules share. It is not part of the product. */
@NullMarked
package dev.kubeone.testing;

import org.jspecify.annotations.NullMarked;
