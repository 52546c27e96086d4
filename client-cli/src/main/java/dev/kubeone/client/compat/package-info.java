/** The conventions of KubeOne's command line: flag order, defaults, log format and generated documents. */
@NullMarked
package dev.kubeone.client.compat;

import org.jspecify.annotations.NullMarked;
