package dev.kubeone.model.manifest;

import dev.kubeone.model.fields.Block;

/**
 * Whether package repositories are configured on hosts.
 *
 * @param configureRepositories Configure package repositories on the hosts. True if the block is omitted.
 */
@Block("system packages")
public record SystemPackages(boolean configureRepositories) {}
