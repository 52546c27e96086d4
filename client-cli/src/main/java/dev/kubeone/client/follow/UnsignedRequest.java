package dev.kubeone.client.follow;

import dev.kubeone.client.run.Words;
import dev.kubeone.client.text.UtcTime;
import dev.kubeone.manifests.writing.ManifestWriter;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.messages.RunRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A schedule or an open run that is about to be signed. All fields come from the request that workers would execute.
 *
 * @param kind "schedule" or "run"
 * @param action the operation, such as "upgrade to 1.34.4"
 * @param requestedBy the claimed requester, which is not verified
 * @param addons the digest of the addons directory, or ""
 * @param manifest the manifest as YAML, with secrets masked
 */
public record UnsignedRequest(
        String kind,
        String cluster,
        String action,
        String requestedBy,
        long createdAtMs,
        List<String> hosts,
        String addons,
        String manifest) {
    public UnsignedRequest {
        hosts = List.copyOf(hosts);
    }

    public static UnsignedRequest of(String kind, String action, RunRequest run, long createdAtMs) {
        var manifest = run.manifest();
        return new UnsignedRequest(
                kind,
                manifest.name(),
                action + ", Kubernetes " + manifest.versions().kubernetes() + options(run),
                run.requestedBy(),
                createdAtMs,
                manifest.hosts().stream().map(UnsignedRequest::host).toList(),
                run.files().sha256(),
                ManifestWriter.yaml(manifest));
    }

    private static String options(RunRequest run) {
        var options = run.options();
        var fix = options.fix().stream().map(Enum::name).collect(Collectors.joining(","));
        return (fix.isEmpty() ? "" : ", --fix " + fix)
                + (options.removeHosts() ? ", --remove-hosts" : "")
                + options.own().entrySet().stream().map(UnsignedRequest::flag).collect(Collectors.joining());
    }

    private static String flag(Map.Entry<String, Object> option) {
        return ", --" + option.getKey().replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT)
                + (option.getValue() instanceof Boolean ? "" : " " + option.getValue());
    }

    private static String host(HostConfig host) {
        var name = host.displayName();
        return name.equals(host.publicAddress()) ? name : name + " (" + host.publicAddress() + ")";
    }

    /** Replaces control characters, so that an unsigned request cannot hide part of its content. */
    public List<String> lines(boolean withManifest) {
        var lines = new ArrayList<String>();
        lines.add(cluster + ": " + kind + ": " + action);
        lines.add("  created: " + UtcTime.text(createdAtMs) + ", requested by " + requestedBy + " (unverified)");
        lines.add("  hosts:   " + String.join(", ", hosts));
        lines.add("  addons:  " + (addons.isEmpty() ? "none" : "sha256:" + Words.shortHash(addons)));
        if (withManifest) {
            manifest.lines().forEach(line -> lines.add("    " + line));
        }
        return lines.stream().map(line -> line.replaceAll("\\p{Cc}", "?")).toList();
    }
}
