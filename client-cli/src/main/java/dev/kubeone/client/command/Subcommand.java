package dev.kubeone.client.command;

import java.util.concurrent.Callable;

/** A command parses its arguments, calls the module {@code client}, prints the result, and returns the exit code. */
abstract class Subcommand extends CommandPart implements Callable<Integer> {}
