package dev.kubeone.model.imports;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.ManifestRequest;

/**
 * Requests what a manifest lacks to describe a running cluster.
 *
 * @param seeded whether the client added the manifest's only host, which the cluster knows more about
 * @param directory where the client saves files, relative to the manifest
 * @param publicKeyset the key that the answer is encrypted for
 */
public record ImportRequest(KubeOneCluster manifest, boolean seeded, String directory, String publicKeyset)
        implements ManifestRequest {}
