/** HTTP probes, sent from this process or through the API server. */
@NullMarked
package dev.kubeone.activities.web;

import org.jspecify.annotations.NullMarked;
