/** Taking and verifying backups. */
@NullMarked
package dev.kubeone.steps.backup;

import org.jspecify.annotations.NullMarked;
