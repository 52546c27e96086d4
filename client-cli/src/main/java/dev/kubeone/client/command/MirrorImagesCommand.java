package dev.kubeone.client.command;

import dev.kubeone.client.compat.KubeOneImages;
import dev.kubeone.client.images.ImageMirror;
import dev.kubeone.client.output.Logging;
import dev.kubeone.manifests.images.ClusterImage.Part;
import dev.kubeone.manifests.images.ClusterImages;
import dev.kubeone.manifests.images.ImageCopy;
import dev.kubeone.manifests.loading.ManifestImages;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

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
            "For a site that has no registry, use bundle create instead."
        },
        footer = {
            "",
            "Examples:",
            "  kubeone-client mirror-images registry.example.com/kubernetes -m kubeone.yaml",
            "  kubeone-client mirror-images registry.example.com --kubernetes-version 1.36.3 --dry-run",
            "  kubeone-client mirror-images localhost:5000/kubernetes --insecure -m kubeone.yaml"
        })
final class MirrorImagesCommand extends Subcommand {
    private static final int MOST_AT_ONCE = 50;

    @Parameters(
            paramLabel = "REGISTRY",
            description = "Target registry as host[:port][/path], such as registry.example.com/k8s.")
    private String registry;

    @Mixin
    private ManifestOption manifest;

    @Option(
            names = {"-k", "--kubernetes-version", "--kubernetes-versions"},
            paramLabel = "VERSION",
            description = "Copy images for these comma-separated versions instead of a manifest. Default with "
                    + "kubeone: all supported versions.")
    private String version = "";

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
            throw invalid("REGISTRY must be a host and optional path, such as registry.example.com/k8s");
        }
        if (parallel < 1 || parallel > MOST_AT_ONCE) {
            throw invalid("--parallel must be between 1 and " + MOST_AT_ONCE);
        }
        if (!root().debug()) {
            Logging.quiet();
        }
        var wanted = providers.keeps();
        var copies =
                copies().filter(copy -> wanted.test(copy.from())).distinct().toList();
        return dryRun ? plan(copies) : copy(copies, new ImageMirror(console(), insecure));
    }

    private Stream<ImageCopy> copies() {
        var named = manifest.given();
        if (version.isEmpty() && !named && isKubeOne()) {
            return KubeOneImages.allVersions().stream().flatMap(this::copies);
        }
        if (version.isEmpty()) {
            var file = manifest.readWithoutHosts();
            var wanted = file.manifest().versions().kubernetes();
            warnOfUnknownTags(wanted);
            return filtered(ManifestImages.copies(file, registry), wanted);
        }
        if (named) {
            throw invalid("--kubernetes-version cannot be combined with --manifest or --tfjson");
        }
        var versions =
                Stream.of(version.split(",", -1)).map(KubeOneImages::version).toList();
        try {
            versions.forEach(this::warnOfUnknownTags);
        } catch (IllegalArgumentException unknown) {
            throw invalid("--kubernetes-version: " + unknown.getMessage(), unknown);
        }
        return versions.stream().flatMap(this::copies);
    }

    private Stream<ImageCopy> copies(String kubernetes) {
        return filtered(ClusterImages.copiesOfVersion(kubernetes, registry), kubernetes);
    }

    /** In KubeOne, every filter includes the control plane, and the default components count as base images. */
    private Stream<ImageCopy> filtered(List<ImageCopy> copies, String kubernetes) {
        var kubeOne = isKubeOne();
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
        ClusterImages.unknownTagsWarning(kubernetes).ifPresent(this::warn);
    }

    enum Outcome {
        copied,
        present,
        failed,
        planned
    }

    /**
     * The result for one image.
     *
     * @param problem why the image was not copied and how to fix that, or ""
     */
    record Mirrored(String from, String to, Outcome outcome, String problem) {
        String line() {
            return switch (outcome) {
                case copied -> "copied " + to;
                case present -> "already present " + to;
                case failed -> "failed " + problem;
                case planned -> from + " -> " + to;
            };
        }
    }

    /** Prints the images that would be copied. */
    private int plan(List<ImageCopy> copies) {
        var planned = copies.stream()
                .map(copy -> new Mirrored(copy.from(), copy.to(), Outcome.planned, ""))
                .toList();
        return output.answer(planned, planned.stream().map(Mirrored::line).toList());
    }

    /**
     * Copies the images.
     *
     * @return 0 on success, the exit code of the first failure if all copies failed, or the code for partial success
     */
    private int copy(List<ImageCopy> copies, ImageMirror mirror) {
        var workers = Executors.newFixedThreadPool(parallel);
        try {
            return copy(copies, mirror, workers);
        } catch (InterruptedException woken) {
            Thread.currentThread().interrupt();
            return FailureKind.CANCELLED.exitCode();
        } catch (ExecutionException unforeseen) {
            throw new IllegalStateException("unexpected error while copying an image", unforeseen.getCause());
        } finally {
            workers.shutdownNow();
        }
    }

    private int copy(List<ImageCopy> copies, ImageMirror mirror, ExecutorService workers)
            throws InterruptedException, ExecutionException {
        var failures = new ArrayList<FailureKind>();
        var ended = new ExecutorCompletionService<Mirrored>(workers);
        copies.forEach(copy -> ended.submit(() -> one(copy, mirror, failures)));
        var all = new ArrayList<Mirrored>();
        while (all.size() < copies.size()) {
            var image = ended.take().get();
            all.add(image);
            if (!output.screen().document()) {
                output.screen().say(image.line());
            }
        }
        output.screen().answer(all, List.of(summary(all)));
        if (failures.isEmpty()) {
            return 0;
        }
        return (failures.size() == copies.size() ? failures.get(0) : FailureKind.DONE_IN_PART).exitCode();
    }

    private static Mirrored one(ImageCopy copy, ImageMirror mirror, List<FailureKind> failures) {
        try {
            var outcome = mirror.copy(copy) ? Outcome.copied : Outcome.present;
            return new Mirrored(copy.from(), copy.to(), outcome, "");
        } catch (OperatorException e) {
            synchronized (failures) {
                failures.add(e.failure().kind());
            }
            return new Mirrored(
                    copy.from(), copy.to(), Outcome.failed, e.failure().sentence());
        }
    }

    private static String summary(List<Mirrored> all) {
        return count(all, Outcome.copied) + " copied, " + count(all, Outcome.present) + " already present, "
                + count(all, Outcome.failed) + " failed";
    }

    private static long count(List<Mirrored> all, Outcome outcome) {
        return all.stream().filter(image -> image.outcome() == outcome).count();
    }
}
