/** The one way to ask an etcd member for its state: a script that runs on its host, and the reader of its output. */
@NullMarked
package dev.kubeone.steps.etcd.report;

import org.jspecify.annotations.NullMarked;
