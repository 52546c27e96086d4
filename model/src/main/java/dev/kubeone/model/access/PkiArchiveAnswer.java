package dev.kubeone.model.access;

/** A gzip-compressed tar archive, sealed for the requesting client: {@code sealed:…}. */
public record PkiArchiveAnswer(String sealed) {}
