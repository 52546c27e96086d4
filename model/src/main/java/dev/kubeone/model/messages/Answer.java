package dev.kubeone.model.messages;

import dev.kubeone.model.run.RunState;

/** The response to an operator's decision, with the resulting run state. */
public record Answer(RunState state, String message) {}
