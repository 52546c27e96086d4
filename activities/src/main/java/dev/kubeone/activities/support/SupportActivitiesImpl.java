package dev.kubeone.activities.support;

import dev.kubeone.activities.run.RunLogs;
import dev.kubeone.hosts.Hosts;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.secret.LogMask;
import dev.kubeone.model.support.SupportAnswer;
import dev.kubeone.model.support.SupportFiles;
import dev.kubeone.model.support.SupportRequest;
import dev.kubeone.sealing.Sealer;
import dev.kubeone.steps.secrets.ResolvedReferences;
import dev.kubeone.steps.secrets.Secrets;
import dev.kubeone.steps.support.HostLogs;
import dev.kubeone.workflows.contract.SupportActivities;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Implements {@link SupportActivities}.
 *
 * @param hosts returns the hosts of a manifest's cluster
 */
public record SupportActivitiesImpl(Function<KubeOneCluster, Hosts> hosts, RunLogs steps, Secrets secrets)
        implements SupportActivities {
    @Override
    public SupportAnswer collectLogs(SupportRequest request) {
        var manifest = request.manifest();
        var known = ResolvedReferences.of(opened(manifest), FileBundle.EMPTY, secrets);
        var files = known.unresolved().stream()
                .findFirst()
                .map(secret -> SupportFiles.lacking(
                        request.host().isEmpty() ? "steps/" : SupportFiles.directoryOf(request.host()),
                        "the logs cannot be redacted without the value of "
                                + secret.found().path() + ": "
                                + secret.failure().why()))
                .orElseGet(() -> read(request));
        var clean = new SupportFiles(redacted(files.texts(), known), redacted(files.missing(), known));
        return new SupportAnswer(Sealer.seal(request.publicKeyset(), clean.packed(), manifest.name()));
    }

    private KubeOneCluster opened(KubeOneCluster manifest) {
        try {
            return secrets.opened(manifest, FileBundle.EMPTY).manifest();
        } catch (OperatorException otherKey) {
            return manifest; // its sealed values are reported as unresolved
        }
    }

    private SupportFiles read(SupportRequest request) {
        return request.manifest().hosts().stream()
                .filter(host -> host.displayName().equals(request.host()))
                .findFirst()
                .map(host -> new HostLogs(hosts.apply(request.manifest())).read(host))
                .orElseGet(() -> steps.tails(request.manifest().name(), request.runId()));
    }

    private static Map<String, String> redacted(Map<String, String> texts, ResolvedReferences known) {
        var clean = new TreeMap<>(texts);
        clean.replaceAll((path, text) -> LogMask.applied(known.redacted(text)));
        return clean;
    }
}
