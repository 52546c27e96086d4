package dev.kubeone.client.command;

import dev.kubeone.client.dialogue.ImagesDialogue;
import dev.kubeone.client.manifest.ManifestImages;
import dev.kubeone.model.images.ClusterImages;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

@Command(
        name = "images",
        description = "Inspect the container images that a cluster uses.",
        footer = {"", "Example:", "  kubeone-client config images list -m kubeone.yaml --filter base"})
final class ConfigImagesCommand implements Runnable {
    @ParentCommand
    private ConfigCommand config;

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "missing subcommand: expected list");
    }

    @Command(
            name = "list",
            description = {
                "List the images required by a manifest or Kubernetes version.",
                "Prints one image per line, using registryConfiguration.overwriteRegistry if set. Addon "
                        + "images are listed as written. If the etcd, CoreDNS and pause tags of a patch version are "
                        + "unknown, uses the nearest known version and prints a warning. Does not contact any host or "
                        + "registry."
            },
            footer = {"", "Example:", "  kubeone-client config images list -m kubeone.yaml --filter base"})
    int list(
            @Mixin ManifestOption manifest,
            @Option(
                            names = "--kubernetes-version",
                            defaultValue = "",
                            paramLabel = "VERSION",
                            description = "List images for this Kubernetes version instead of a manifest.")
                    String version,
            @Option(
                            names = "--filter",
                            defaultValue = "none",
                            paramLabel = "PART",
                            description =
                                    "Image filter: none (all images), base (Kubernetes and the sandbox image), or optional "
                                            + "(enabled components and addons). Default: ${DEFAULT-VALUE}.")
                    ImagesDialogue.Filter filter,
            @Mixin OutputOption output) {
        var dialogue = new ImagesDialogue(output.screen(config.root()));
        var list = Objects.requireNonNull(spec.subcommands().get("list"), "this command has the subcommand list");
        if (version.isEmpty()) {
            var file = manifest.read(config.root().around());
            return dialogue.run(
                    ManifestImages.of(file), file.manifest().versions().kubernetes(), filter, file.warnings());
        }
        if (list.getParseResult().hasMatchedOption("-m")
                || list.getParseResult().hasMatchedOption("-t")) {
            throw new ParameterException(list, "--kubernetes-version cannot be combined with --manifest or --tfjson");
        }
        try {
            return dialogue.run(ClusterImages.ofVersion(version), version, filter, List.of());
        } catch (IllegalArgumentException unknown) {
            throw new ParameterException(list, "--kubernetes-version: " + unknown.getMessage(), unknown);
        }
    }
}
