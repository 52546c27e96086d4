package dev.kubeone.model.messages;

import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;

/** Requests the facts of one host. */
public record HostRequest(KubeOneCluster manifest, HostConfig host) {}
