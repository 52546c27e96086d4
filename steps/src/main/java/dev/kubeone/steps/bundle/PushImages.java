package dev.kubeone.steps.bundle;

import dev.kubeone.manifests.bundle.Blob;
import dev.kubeone.manifests.bundle.BundleContents;
import dev.kubeone.manifests.bundle.BundleFile;
import dev.kubeone.manifests.bundle.BundleLayout;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Count;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Imports the images that a host lacks into containerd, and pins them so that the kubelet does not collect them. */
@Does("push images from the bundle")
@Uses("bundle/stock.sh")
public final class PushImages implements HostScript<PushImages.Inputs> {

    /** @param index the OCI index of the images */
    public record Inputs(
            String bundleFile, String bundleDigest, String architecture, List<String> images, String index) {}

    @Override
    public boolean wanted(ClusterView view, HostView host) {
        return view.manifest().packageSources().bundled();
    }

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        return HostShare.of(view, host)
                .flatMap(share -> BundleFacts.stock(view, host).flatMap(stock -> needed(share, stock)));
    }

    private Optional<PlannedStep> needed(HostShare share, HostStock stock) {
        var missing = share.images().stream().filter(image -> !stock.has(image)).toList();
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        var bundle =
                Objects.requireNonNull(share.view().manifest().packageSources().bundle());
        var names = missing.stream().map(BundleContents.Image::name).toList();
        return Need.of(this, share.host(), differences(share, stock, missing))
                .inputs(new Inputs(
                        bundle.file(),
                        bundle.digest(),
                        share.architecture(),
                        names,
                        BundleLayout.indexOf(missing).toString()))
                .timeoutSeconds(BlobPush.LIMIT_SECONDS)
                .interruptible()
                .planned();
    }

    private static List<Difference> differences(HostShare share, HostStock stock, List<BundleContents.Image> missing) {
        if (stock.runtime()) {
            return missing.stream()
                    .map(image -> stock.images().containsKey(image.name())
                            ? Difference.because("image " + image.name() + " is not pinned at the bundle's digest")
                            : Difference.missing("image " + image.name()))
                    .toList();
        }
        var size = Blob.megabytes(Blob.total(blobs(missing.stream(), share.architecture())));
        return List.of(Difference.because(
                share.host().member()
                        ? "could not check the images: containerd does not respond"
                        : "the host needs " + Count.of(missing.size(), "image") + " (" + size + ")"));
    }

    static List<Blob> blobs(Stream<BundleContents.Image> images, String architecture) {
        return images.flatMap(image -> image.on(architecture).stream()).toList();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var bundle = BundleFile.pinned(inputs.bundleFile(), inputs.bundleDigest());
        var images = bundle.contents().images().stream()
                .filter(image -> inputs.images().contains(image.name()));
        return new BlobPush(context, bundle)
                .push(blobs(images, inputs.architecture()), () -> context.runJob(script(""), inputs));
    }
}
