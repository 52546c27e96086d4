/** The settings that a host runs with, and whether a manifest keeps them. */
@NullMarked
package dev.kubeone.steps.settings;

import org.jspecify.annotations.NullMarked;
