/** What an operation consists of: guards, phases and a rule for its completion. Each subpackage is one operation. */
@NullMarked
package dev.kubeone.steps.operation;

import org.jspecify.annotations.NullMarked;
