package dev.kubeone.helm;

import java.time.Duration;
import java.util.List;

/**
 * The desired state of a Helm release.
 *
 * @param values YAML documents; later ones take precedence
 * @param waits whether to wait until all resources are ready
 */
public record DesiredRelease(
        String namespace, String name, HelmChart chart, List<String> values, boolean waits, Duration timeout) {
    public DesiredRelease {
        values = List.copyOf(values);
    }
}
