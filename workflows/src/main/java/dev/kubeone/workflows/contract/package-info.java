/** The interfaces between workflows, activities and the client. */
@NullMarked
package dev.kubeone.workflows.contract;

import org.jspecify.annotations.NullMarked;
