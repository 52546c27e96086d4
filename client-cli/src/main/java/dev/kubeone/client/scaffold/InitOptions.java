package dev.kubeone.client.scaffold;

/**
 * The settings for a new cluster.
 *
 * @param provider the provider name as used in a manifest
 * @param version the Kubernetes version, without a leading v
 * @param terraform whether Terraform provisions the hosts
 */
public record InitOptions(String provider, String cluster, String version, boolean terraform) {}
