/** Access to the process environment: streams, terminal, environment variables, colors and prompts. */
@NullMarked
package dev.kubeone.client.console;

import org.jspecify.annotations.NullMarked;
