package dev.kubeone.helm;

/**
 * The location of a chart.
 *
 * @param name the chart name in the repository, or the URL of a chart archive, which can be a {@code data:} URL
 * @param repository the repository URL, or ""
 * @param version the chart version, or "" for the latest
 * @param insecure whether to skip TLS verification and allow plain HTTP registries
 * @param username "" for anonymous access
 */
public record HelmChart(
        String name, String repository, String version, boolean insecure, String username, String password) {}
