package dev.kubeone.model.support;

/** {@link SupportFiles#packed}, sealed for the requesting client. */
public record SupportAnswer(String sealed) {}
