package dev.kubeone.steps.imports;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.CommandResult;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.HostSession;
import dev.kubeone.hosts.Hosts;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.imports.ImportRequest;
import dev.kubeone.model.imports.Imported;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.steps.hosts.HostAddresses;
import dev.kubeone.steps.hosts.HostFailures;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.settings.KeptSettings;
import dev.kubeone.steps.settings.SettingsReport;
import dev.kubeone.steps.step.ScriptReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Map;
import java.util.function.Function;

/** Reads the cluster through the first control plane that responds. It changes nothing. */
public record ClusterImport(Hosts hosts) {
    /** The entry of a report for which the API was unavailable. */
    static final String EXPIRED = "expired";

    private static final String WHAT = "read the cluster's settings";
    private static final Duration LIMIT = Duration.ofMinutes(3);

    /** @throws OperatorException if no control plane can be read */
    public Imported read(ImportRequest request) {
        var failures = new ArrayList<OperatorException>();
        for (var host : request.manifest().controlPlane().hosts()) {
            try {
                var session = hosts.session(HostAddresses.of(host));
                var script = Script.file("imports/read-cluster.sh")
                        .with(
                                "settings/report.sh",
                                "pki/certificates.sh",
                                "kubelet/static-pods.sh",
                                "controlplane/api-server.sh");
                var report = report(session, script, Map.of());
                return of(
                        request,
                        host,
                        report.has(EXPIRED) ? report.with(stored(session).report()) : report,
                        paths -> report(
                                session,
                                Script.file("imports/read-files.sh"),
                                Map.of("PATHS", String.join("\n", paths))));
            } catch (HostException e) {
                failures.add(new OperatorException(HostFailures.of(WHAT, e), e));
            } catch (OperatorException e) {
                failures.add(e);
            }
        }
        throw failures.get(0);
    }

    private static SettingsReport report(HostSession session, Script script, Map<String, String> environment) {
        var result = session.run(new Command("import", script.text(), environment, LIMIT));
        requireSuccess(session, result);
        return new SettingsReport(result.stdout().lines().toList());
    }

    private static StoredCluster stored(HostSession session) {
        var script = Script.file("imports/read-database.sh")
                .with("access/api-server-files.sh", "etcd/storage/copy-database.sh");
        var command = new Command("import-database", script.text(), Map.of(), LIMIT);
        return StoredCluster.read(sink -> requireSuccess(session, session.stream(command, sink)))
                .orElseThrow(
                        () -> FailureKind.COMMAND_FAILED.error(
                                WHAT,
                                session.address().name(),
                                "the certificates have expired, and the objects in etcd's database are encrypted or damaged",
                                "write a manifest with the version, the API endpoint and the hosts, run kubeone-client certificates renew -m FILE, then import again"));
    }

    private static void requireSuccess(HostSession session, CommandResult result) {
        if (!result.succeeded()) {
            // Standard output has the contents of files, which must not become the failure's text.
            var failure = ScriptReport.failure(
                    WHAT, session.address().name(), new CommandResult(result.exitCode(), "", result.stderr()));
            throw new OperatorException(failure);
        }
    }

    /** @param files reads files of the host by path */
    static Imported of(
            ImportRequest request,
            HostConfig host,
            SettingsReport report,
            Function<Collection<String>, SettingsReport> files) {
        var manifest = request.manifest();
        var additions = new Additions();
        try {
            var kept = new KeptSettings(manifest, NamedFiles.NONE, host, report.has("kubeOne"));
            var lost = kept.lost(report.settings("")).stream()
                    .filter(setting -> !kept.isKubeOnesDefault(setting))
                    .toList();
            new ImportedCluster(manifest, report, additions).add();
            new ImportedNodes(request, host, report, additions).add();
            var imported = new ImportedComponents(manifest, report, additions).add(lost);
            new ImportedFiles(request, files, additions).add(imported);
        } catch (IllegalArgumentException e) {
            // The parser's message could quote a secret.
            throw FailureKind.COMMAND_FAILED.error(
                    WHAT,
                    host.displayName(),
                    "a static pod manifest, the kubelet's configuration or one of kubeadm's ConfigMaps is not valid YAML",
                    "correct it, then retry");
        }
        report.text("unmanaged")
                .lines()
                .filter(path ->
                        manifest.files().stream().noneMatch(file -> file.path().equals(path)))
                .forEach(path -> additions.note(path
                        + " is not imported; it stays on its host, but new hosts get it only if you add it to files"));
        if (report.has(EXPIRED)) {
            additions.note(
                    "the certificates have expired, so the cluster was read from etcd's database, without the kubelets' own settings;"
                            + " run kubeone-client certificates renew with this manifest, then repeat this import");
        }
        return additions.result(report.has("kubeOne") || report.has("ours"));
    }
}
