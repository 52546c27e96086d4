/** Renders components and addons into Kubernetes objects. */
@NullMarked
package dev.kubeone.steps.addons.objects;

import org.jspecify.annotations.NullMarked;
