package dev.kubeone.model.messages;

/**
 * The key that a host or bastion presents, for which the worker has no pinned or recorded key.
 *
 * @param name the host's display name
 * @param fingerprint the key type and its SHA-256 digest, as {@code ssh-keygen -l} prints it
 */
public record NewHostKey(String name, String host, int port, String fingerprint) {}
