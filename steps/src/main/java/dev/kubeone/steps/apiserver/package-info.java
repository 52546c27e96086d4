/** Optional API server features: their flags, files and admission plugins. */
@NullMarked
package dev.kubeone.steps.apiserver;

import org.jspecify.annotations.NullMarked;
