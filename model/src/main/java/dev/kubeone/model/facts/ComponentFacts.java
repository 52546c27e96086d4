package dev.kubeone.model.facts;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The control plane components on a host, according to their static pod manifests.
 *
 * @param versions the image version of each static pod by name, without a leading v
 * @param unfinished the target version of an incomplete upgrade of the host, or ""
 * @param upgraded the version of the host's last completed upgrade, or ""
 * @param certificatesHoldSeconds time until the earliest certificate expiry, by the host's clock; {@link #UNKNOWN} if
 *     there are no certificates
 * @param apiServerFlags the API server flags derived from the manifest, by name; empty if not observed, as in older
 *     histories
 * @param certificatesLifeSeconds the total validity period of the certificate that expires first; 0 if not observed
 * @param apiServerNames the lowercase SANs of the API server certificate; empty if not observed
 * @param encryption the origin of the encryption-at-rest configuration: "made" (generated) or "given" (user-provided);
 *     "switching" while existing Secrets are not yet encrypted with it; "" if there is none
 * @param flags the flags of etcd, kube-controller-manager and kube-scheduler, by component
 */
@RecordBuilder
public record ComponentFacts(
        Map<String, String> versions,
        String unfinished,
        String upgraded,
        long certificatesHoldSeconds,
        long certificatesLifeSeconds,
        List<String> apiServerNames,
        Map<String, String> apiServerFlags,
        String encryption,
        Map<String, Map<String, String>> flags) {
    public static final long UNKNOWN = Long.MAX_VALUE;
    public static final ComponentFacts NONE =
            new ComponentFacts(Map.of(), "", "", UNKNOWN, 0, List.of(), Map.of(), "", Map.of());

    /** The components that share the Kubernetes version. */
    public static final List<String> OF_KUBERNETES =
            List.of("kube-apiserver", "kube-controller-manager", "kube-scheduler");

    public ComponentFacts {
        versions = Collections.unmodifiableMap(new TreeMap<>(versions));
        apiServerFlags = Collections.unmodifiableMap(new TreeMap<>(apiServerFlags));
        apiServerNames = List.copyOf(apiServerNames);
        flags = Collections.unmodifiableMap(new TreeMap<>(flags));
    }

    public ComponentFactsBuilder toBuilder() {
        return ComponentFactsBuilder.builder(this);
    }

    /** The version of a static pod, or "" if it does not exist. */
    public String version(String name) {
        return versions.getOrDefault(name, "");
    }

    /** Whether the API server, controller manager and scheduler are all at the given version. */
    public boolean allAt(String version) {
        return OF_KUBERNETES.stream().allMatch(name -> version(name).equals(version));
    }
}
