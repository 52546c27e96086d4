/** Parsing of IP addresses and networks, without DNS lookups. */
@NullMarked
package dev.kubeone.model.network;

import org.jspecify.annotations.NullMarked;
