/** The supported operating systems. */
@NullMarked
package dev.kubeone.catalog.os;

import org.jspecify.annotations.NullMarked;
