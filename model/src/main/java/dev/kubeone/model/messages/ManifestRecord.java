package dev.kubeone.model.messages;

import dev.kubeone.model.manifest.HostConfig;
import java.util.List;

/** Requests that the cluster store the digest of the manifest with which a run changes it. */
public record ManifestRecord(List<HostConfig> controlPlanes, String digest) {
    public ManifestRecord {
        controlPlanes = List.copyOf(controlPlanes);
    }
}
