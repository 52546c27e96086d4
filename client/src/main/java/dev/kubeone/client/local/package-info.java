/** Local mode: a per-user Temporal development server and worker that are reused across commands. */
@NullMarked
package dev.kubeone.client.local;

import org.jspecify.annotations.NullMarked;
