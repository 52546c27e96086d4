package dev.kubeone.client.command;

import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.client.scaffold.ExampleManifest;
import dev.kubeone.manifests.reference.ManifestExample;
import dev.kubeone.model.manifest.CloudProvider;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "print",
        description = {
            "Print an example manifest.",
            "Without flags that set fields, prints a commented example with one host."
        },
        modelTransformer = ExampleFields.class,
        footer = {"", "Example:", "  kubeone-client config print > kubeone.yaml"})
final class ConfigPrintCommand extends Subcommand {
    @Option(
            names = {"-f", "--full"},
            description = "Include all fields, with optional ones commented out.")
    private boolean full;

    @Option(
            names = {"-n", "--cluster-name"},
            defaultValue = "demo-cluster",
            paramLabel = "NAME",
            description = "Set name.")
    private String name;

    @Option(
            names = {"-k", "--kubernetes-version"},
            paramLabel = "VERSION",
            description = "Set versions.kubernetes.")
    private Optional<String> version;

    @Option(
            names = {"-p", "--provider"},
            defaultValue = "none",
            paramLabel = "NAME",
            description = "Set cloudProvider.")
    private String provider;

    @Option(
            names = "--control-plane-hosts",
            paramLabel = "HOSTS",
            description = "Set controlPlane.hosts, separated by spaces, such as publicAddress:192.0.2.11,sshPort:22.")
    private Optional<String> hosts;

    @Override
    public Integer call() {

        var setsFields = command().getParseResult().matchedOptions().stream()
                .anyMatch(option -> !option.inherited() && !option.longestName().equals("--full"));
        if (!setsFields) {
            console().out().print(full ? ManifestExample.full() : ManifestExample.least());
        } else {
            console().out().print(manifest().yaml());
            console().out().print(full ? "\n" + ManifestExample.full().replaceAll("(?m)^(?=[^#\\n])", "#") : "");
        }
        return 0;
    }

    private ExampleManifest manifest() {
        if (!CloudProvider.NAMES.contains(provider)) {
            throw invalid("--provider must be one of " + String.join(", ", CloudProvider.NAMES));
        }
        var manifest =
                new ExampleManifest(name, version.orElseGet(KubernetesReleases.bundled()::defaultVersion), provider);
        try {
            manifest.set("controlPlane.hosts", hosts.map(ExampleManifest::hosts).orElse(null));
        } catch (IllegalArgumentException malformed) {
            throw invalid("--control-plane-hosts: " + malformed.getMessage(), malformed);
        }
        ExampleFields.apply(command().getCommandSpec(), manifest);
        return manifest;
    }
}
