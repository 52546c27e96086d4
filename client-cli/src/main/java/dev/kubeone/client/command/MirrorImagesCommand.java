package dev.kubeone.client.command;

import dev.kubeone.client.dialogue.ImagesDialogue.Filter;
import dev.kubeone.client.dialogue.MirrorImagesDialogue;
import dev.kubeone.client.images.ImageMirror;
import dev.kubeone.client.manifest.ManifestImages;
import dev.kubeone.client.server.Logging;
import dev.kubeone.model.images.ClusterImages;
import dev.kubeone.model.images.ImageCopy;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** For hosts that reach one registry only. */
@Command(
        name = "mirror-images",
        description = {
            "Copies every image that a cluster of this manifest pulls to a registry of yours.",
            "Its manifest names it then: registryConfiguration.overwriteRegistry. What the registry has is not copied again.",
            "It logs in as docker login has left it."
        },
        footer = {
            "",
            "Example:",
            "  kubeone-client mirror-images registry.example.com/kubernetes -m kubeone.yaml",
            "  kubeone-client mirror-images registry.example.com --kubernetes-version 1.36.3 --dry-run"
        })
final class MirrorImagesCommand implements Callable<Integer> {
    private static final int MOST_AT_ONCE = 50;

    @ParentCommand
    private RootCommand root;

    @Spec
    private CommandSpec spec;

    @Parameters(
            paramLabel = "REGISTRY",
            description = "Host, port where it is not 443, and path: registry.example.com/k8s.")
    private String registry;

    @Mixin
    private ManifestOption manifest;

    @Option(
            names = "--kubernetes-version",
            defaultValue = "",
            paramLabel = "VERSION",
            description = "Every image that a cluster of this version may pull, instead of a manifest's.")
    private String version;

    @Option(
            names = "--filter",
            defaultValue = "none",
            paramLabel = "PART",
            description =
                    "${COMPLETION-CANDIDATES}: all, those of Kubernetes itself, or the others; default ${DEFAULT-VALUE}.")
    private Filter filter;

    @Option(names = "--dry-run", description = "Only tell what would be copied, and to where.")
    private boolean dryRun;

    @Option(names = "--insecure", description = "The registry speaks plain HTTP.")
    private boolean insecure;

    @Option(
            names = "--parallel",
            defaultValue = "4",
            paramLabel = "N",
            description = "How many images are copied at once; default ${DEFAULT-VALUE}.")
    private int parallel;

    @Mixin
    private OutputOption output;

    @Override
    public Integer call() {
        if (registry.isBlank() || registry.contains("://") || registry.endsWith("/")) {
            throw new ParameterException(
                    spec.commandLine(), "a registry is named by host and path alone: registry.example.com/k8s");
        }
        if (parallel < 1 || parallel > MOST_AT_ONCE) {
            throw new ParameterException(spec.commandLine(), "--parallel takes 1 to " + MOST_AT_ONCE);
        }
        if (!root.debug()) {
            Logging.quiet();
        }
        var copies = copies().stream().filter(copy -> filter.takes(copy.part())).toList();
        var dialogue = new MirrorImagesDialogue(output.screen(root));
        return dryRun ? dialogue.plan(copies) : dialogue.run(copies, new ImageMirror(insecure), parallel);
    }

    private List<ImageCopy> copies() {
        if (version.isEmpty()) {
            var file = manifest.read(root.around());
            warnOfUnknownTags(file.manifest().versions().kubernetes());
            return ManifestImages.copies(file, registry);
        }
        var given = spec.commandLine().getParseResult();
        if (given.hasMatchedOption("-m") || given.hasMatchedOption("-t")) {
            throw new ParameterException(
                    spec.commandLine(), "--kubernetes-version takes the place of a manifest: give one of the two");
        }
        try {
            warnOfUnknownTags(version);
            return ClusterImages.copiesOfVersion(version, registry);
        } catch (IllegalArgumentException unknown) {
            throw new ParameterException(spec.commandLine(), "--kubernetes-version: " + unknown.getMessage(), unknown);
        }
    }

    private void warnOfUnknownTags(String kubernetes) {
        ClusterImages.unknownTagsWarning(kubernetes)
                .ifPresent(warning -> root.around().err().println("warning: " + warning));
    }
}
