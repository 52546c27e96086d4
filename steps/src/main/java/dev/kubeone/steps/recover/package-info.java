/** The steps and guards that rebuild etcd from one surviving member. */
@NullMarked
package dev.kubeone.steps.recover;

import org.jspecify.annotations.NullMarked;
