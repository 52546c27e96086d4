package dev.kubeone.client.command;

import dev.kubeone.client.compat.Dialect;
import dev.kubeone.client.compat.KubeOneImages;
import dev.kubeone.client.dialogue.MirrorImagesDialogue;
import dev.kubeone.client.images.ImageMirror;
import dev.kubeone.client.manifest.ManifestImages;
import dev.kubeone.client.server.Logging;
import dev.kubeone.manifests.images.ClusterImage.Part;
import dev.kubeone.manifests.images.ClusterImages;
import dev.kubeone.manifests.images.ImageCopy;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Populates a private registry for hosts that cannot reach public registries. */
@Command(
        name = "mirror-images",
        description = {
            "Copy the images that a cluster needs to a private registry.",
            "Copies all platforms, preserves digests, and skips content that the registry already has. "
                    + "Uses the credentials stored by docker login. Afterward, set "
                    + "registryConfiguration.overwriteRegistry in the manifest. Exits with 20 if only some images "
                    + "were copied.",
            "Addon images are copied only if their registry is written as {{ Registry \"docker.io\" }}. "
                    + "Configure proxies and mirrors in $HOME/.config/containers/registries.conf.",
            "For an air-gapped site, copy to a local registry:2 container, transfer its /var/lib/registry "
                    + "volume, and start a registry with that volume at the site. Component manifests are built "
                    + "in; use packageSources for packages and local chart paths for Helm releases."
        },
        footer = {
            "",
            "Examples:",
            "  kubeone-client mirror-images registry.example.com/kubernetes -m kubeone.yaml",
            "  kubeone-client mirror-images registry.example.com --kubernetes-version 1.36.3 --dry-run",
            "  kubeone-client mirror-images localhost:5000/kubernetes --insecure -m kubeone.yaml"
        })
final class MirrorImagesCommand implements Callable<Integer> {
    private static final int MOST_AT_ONCE = 50;

    @ParentCommand
    private RootCommand root;

    @Spec
    private CommandSpec spec;

    @Parameters(
            paramLabel = "REGISTRY",
            description = "Target registry as host[:port][/path], such as registry.example.com/k8s.")
    private String registry;

    @Mixin
    private ManifestOption manifest;

    @Option(
            names = {"-k", "--kubernetes-version", "--kubernetes-versions"},
            defaultValue = "",
            paramLabel = "VERSION",
            description = "Copy images for these comma-separated versions instead of a manifest. Default with "
                    + "kubeone: all supported versions.")
    private String version;

    @Option(
            names = "--filter",
            defaultValue = "none",
            paramLabel = "PART",
            description = "Image filter: none (all images), base or control-plane (Kubernetes and the sandbox "
                    + "image), or optional (enabled components and addons). Default: ${DEFAULT-VALUE}.")
    private Filter filter;

    /** picocli also matches a value with the text of a constant. */
    enum Filter {
        NONE,
        BASE,
        OPTIONAL,
        CONTROL_PLANE;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    @Option(names = "--dry-run", description = "Print the source and target of each image without copying.")
    private boolean dryRun;

    @Option(names = "--insecure", description = "Use plain HTTP for the target registry.")
    private boolean insecure;

    @Option(
            names = {"-p", "--parallel", "--parallel-image-copy-limit"},
            defaultValue = "4",
            paramLabel = "N",
            description = "Number of images to copy in parallel. Default: ${DEFAULT-VALUE}.")
    private int parallel;

    @Mixin
    private ProviderOption providers;

    @Mixin
    private OutputOption output;

    @Override
    public Integer call() {
        if (registry.isBlank() || registry.contains("://") || registry.endsWith("/")) {
            throw new ParameterException(
                    spec.commandLine(), "REGISTRY must be a host and optional path, such as registry.example.com/k8s");
        }
        if (parallel < 1 || parallel > MOST_AT_ONCE) {
            throw new ParameterException(spec.commandLine(), "--parallel must be between 1 and " + MOST_AT_ONCE);
        }
        if (!root.debug()) {
            Logging.quiet();
        }
        var wanted = providers.keeps();
        var copies =
                copies().filter(copy -> wanted.test(copy.from())).distinct().toList();
        var dialogue = new MirrorImagesDialogue(output.screen(root));
        return dryRun ? dialogue.plan(copies) : dialogue.run(copies, new ImageMirror(insecure), parallel);
    }

    private Stream<ImageCopy> copies() {
        var given = spec.commandLine().getParseResult();
        var named = given.hasMatchedOption("-m") || given.hasMatchedOption("-t");
        if (version.isEmpty() && !named && root.dialect() == Dialect.KUBEONE) {
            return KubeOneImages.allVersions().stream().flatMap(this::copies);
        }
        if (version.isEmpty()) {
            var file = HostlessManifest.read(manifest, root.around());
            var wanted = file.manifest().versions().kubernetes();
            warnOfUnknownTags(wanted);
            return filtered(ManifestImages.copies(file, registry), wanted);
        }
        if (named) {
            throw new ParameterException(
                    spec.commandLine(), "--kubernetes-version cannot be combined with --manifest or --tfjson");
        }
        var versions =
                Stream.of(version.split(",", -1)).map(KubeOneImages::version).toList();
        try {
            versions.forEach(this::warnOfUnknownTags);
        } catch (IllegalArgumentException unknown) {
            throw new ParameterException(spec.commandLine(), "--kubernetes-version: " + unknown.getMessage(), unknown);
        }
        return versions.stream().flatMap(this::copies);
    }

    private Stream<ImageCopy> copies(String kubernetes) {
        return filtered(ClusterImages.copiesOfVersion(kubernetes, registry), kubernetes);
    }

    /** In KubeOne, every filter includes the control plane, and the default components count as base images. */
    private Stream<ImageCopy> filtered(List<ImageCopy> copies, String kubernetes) {
        var kubeOne = root.dialect() == Dialect.KUBEONE;
        return copies.stream().filter(copy -> {
            var core = copy.part() == Part.base;
            var base = core || (kubeOne && KubeOneImages.isBase(copy.from(), kubernetes));
            return switch (filter) {
                case NONE -> true;
                case CONTROL_PLANE -> core;
                case BASE -> base;
                case OPTIONAL -> !base || (kubeOne && core);
            };
        });
    }

    private void warnOfUnknownTags(String kubernetes) {
        ClusterImages.unknownTagsWarning(kubernetes)
                .ifPresent(warning -> root.around().err().println("warning: " + warning));
    }
}
