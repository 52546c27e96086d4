/**
 * Checks Go templates against typed data without rendering them, and translates them for an engine that has only maps
 * and a fixed set of functions.
 */
@NullMarked
package dev.kubeone.manifests.gotemplate;

import org.jspecify.annotations.NullMarked;
