package dev.kubeone.client.command;

import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.support.BundleArchive;
import dev.kubeone.client.support.SupportBundle;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.HostSelection;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.plan.Count;
import dev.kubeone.model.support.SupportFiles;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "support-bundle",
        description = {
            "Write an archive for a bug report.",
            "Contains the latest run with its plan and step logs, findings, health, etcd's status and the hosts' system "
                    + "logs, with secrets redacted. What cannot be collected is listed, and is not an error."
        },
        footer = {"", "Example:", "  kubeone-client support-bundle -m kubeone.yaml"})
final class SupportBundleCommand extends Subcommand {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    @Mixin
    private ManifestOption manifest;

    @Mixin
    private HostKeysOption hostKeys;

    @Mixin
    private OutputOption output;

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "Path of the archive. Default: CLUSTER-support-TIME.zip.")
    private String file = "";

    @Option(
            names = "--run",
            paramLabel = "ID",
            description = "Run to include, as listed by history. Default: the latest.")
    private String run = "";

    @Option(
            names = "--hosts",
            split = ",",
            paramLabel = "HOST",
            description = "Hosts whose logs to include; separate with commas. Default: the first 20.")
    private List<String> hosts = List.of();

    /** The JSON and YAML form of the result. */
    record BundleDocument(String file, List<String> files, Map<String, String> missing) {}

    @Override
    public Integer call() {
        var screen = output.screen();
        var loaded = manifest.load();
        var selected = selected(loaded.manifest());
        var name = file.isEmpty()
                ? loaded.manifest().name() + "-support-"
                        + TIME.format(console().clock().instant()) + ".zip"
                : file;
        try (var server = connect(Purpose.WORK)) {
            hostKeys.confirm(loaded.manifest(), server);
            var sealed = manifest.sealed(loaded, server);
            var bundle = new SupportBundle(
                    server,
                    new RunRequest(
                            sealed.manifest(),
                            sealed.files(),
                            false,
                            true,
                            console().who(),
                            RunOptions.NONE));
            var files = BundleArchive.write(
                    console().directory().resolve(name),
                    () -> bundle.collect(run, selected)
                            .and(SupportFiles.of("version.txt", ProductVersion.text() + "\n")));
            screen.answer(
                    new BundleDocument(name, List.copyOf(files.texts().keySet()), files.missing()), lines(name, files));
        }
        return 0;
    }

    private List<HostConfig> selected(KubeOneCluster cluster) {
        for (var name : hosts) {
            if (!cluster.hasHost(name)) {
                throw FailureKind.USAGE.error(
                        "select hosts",
                        "",
                        "no host in the manifest is called " + name,
                        "pass hostnames or addresses from the manifest");
            }
        }
        return cluster.hosts().stream()
                .filter(host -> new HostSelection(hosts, "").includes(host, Map.of()))
                .toList();
    }

    private static List<String> lines(String name, SupportFiles files) {
        var lines = new ArrayList<String>();
        files.missing()
                .forEach((path, why) ->
                        lines.add("Could not collect " + path + ": " + why.replaceAll("\\p{Cntrl}+", " ")));
        lines.add("Wrote " + name + " with " + Count.of(files.texts().size(), "file")
                + ". It contains host names, addresses and logs; review it before you share it.");
        return lines;
    }
}
