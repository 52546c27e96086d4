package dev.kubeone.model.messages;

/** The kubeconfig, sealed for the requesting client: {@code sealed:…}. */
public record KubeconfigAnswer(String sealed) {}
