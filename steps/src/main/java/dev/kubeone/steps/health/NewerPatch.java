package dev.kubeone.steps.health;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.Hosts;
import dev.kubeone.model.health.ClusterHealth;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.PackageSources;
import dev.kubeone.steps.hosts.HostAddresses;
import dev.kubeone.steps.scripts.Script;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.regex.Pattern;

/** Finds out whether the hosts' repository has a later patch release of the cluster's Kubernetes version. */
public record NewerPatch(Hosts hosts) {
    private static final Duration LIMIT = Duration.ofSeconds(15);

    /** Returns "" if it has none. So does a repository that cannot be read, which {@code drift} reports. */
    public String of(KubeOneCluster manifest, ClusterHealth health) {
        var sources = manifest.packageSources();
        var running = Pattern.compile("(\\d+\\.\\d+)\\.(\\d{1,6})")
                .matcher(health.api().version());
        if (sources.bundled()
                || sources.kubernetes().method() == PackageSources.Method.binaries
                || !running.lookingAt()) {
            return "";
        }
        var minor = running.group(1);
        var repository = sources.kubernetes().repositoryURL().replaceFirst("/+$", "") + "/v" + minor;
        var index = manifest.controlPlane().hosts().stream()
                .filter(host -> health.unreachable().stream()
                        .noneMatch(failure -> failure.where().equals(host.displayName())))
                .findFirst()
                .map(host -> read(host, repository))
                .orElse("");
        return Pattern.compile("kubeadm[-_]" + Pattern.quote(minor) + "\\.(\\d{1,6})-")
                .matcher(index)
                .results()
                .map(found -> Integer.valueOf(found.group(1)))
                .filter(patch -> patch > Integer.parseInt(running.group(2)))
                .max(Comparator.naturalOrder())
                .map(patch -> minor + "." + patch)
                .orElse("");
    }

    private String read(HostConfig host, String repository) {
        var script = Script.of(NewerPatch.class).knowing("releases").text();
        try {
            return hosts.session(HostAddresses.of(host))
                    .run(new Command("patch-releases", script, Map.of("REPOSITORY", repository), LIMIT))
                    .stdout();
        } catch (HostException lostSinceTheHealthCheck) {
            return "";
        }
    }
}
