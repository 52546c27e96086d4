/** The template engine interface for components and addons, and its errors. */
@NullMarked
package dev.kubeone.catalog.templates;

import org.jspecify.annotations.NullMarked;
