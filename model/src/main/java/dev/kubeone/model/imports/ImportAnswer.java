package dev.kubeone.model.imports;

/** @param sealed an {@link Imported} as JSON, encrypted for the requesting client */
public record ImportAnswer(String sealed) {}
