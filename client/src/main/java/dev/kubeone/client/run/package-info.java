/** Client-side access to runs: starting, polling, listing and sending decisions. */
@NullMarked
package dev.kubeone.client.run;

import org.jspecify.annotations.NullMarked;
