package dev.kubeone.steps.bundle;

import dev.kubeone.manifests.bundle.Blob;
import dev.kubeone.manifests.bundle.BundleContents;
import dev.kubeone.manifests.bundle.BundleFile;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Count;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives a host the packages that it lacks as a local repository, from which the other steps install as from any other. */
@Does("push packages from the bundle")
public final class PushPackages implements HostScript<PushPackages.Inputs> {

    /** @param packages see {@link HostStock#packages} */
    public record Inputs(String bundleFile, String bundleDigest, List<String> packages) {}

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
        var missing = share.packages().stream().filter(item -> !stock.has(item)).toList();
        if (missing.isEmpty() && stock.indexed()) {
            return Optional.empty();
        }
        var bundle =
                Objects.requireNonNull(share.view().manifest().packageSources().bundle());
        return Need.of(
                        this,
                        share.host(),
                        Stream.concat(reasons(missing), lacks(share, stock))
                                .map(Difference::because)
                                .toList())
                .inputs(new Inputs(
                        bundle.file(),
                        bundle.digest(),
                        missing.stream().map(HostStock::pathOf).distinct().toList()))
                .timeoutSeconds(BlobPush.LIMIT_SECONDS)
                .interruptible()
                .planned();
    }

    private static Stream<String> reasons(List<BundleContents.Item> missing) {
        var blobs = missing.stream().map(BundleContents.Item::blob).distinct().toList();
        return Stream.of(
                missing.isEmpty()
                        ? "the package manager does not use the bundle's packages"
                        : "the host lacks " + Count.of(blobs.size(), "package file") + " ("
                                + Blob.megabytes(Blob.total(blobs)) + ")");
    }

    private static Stream<String> lacks(HostShare share, HostStock stock) {
        return stock.lacks().stream()
                .collect(Collectors.partitioningBy(share::supplies, Collectors.joining(", ")))
                .entrySet()
                .stream()
                .filter(group -> !group.getValue().isEmpty())
                .map(group -> "to be installed from " + (group.getKey() ? "the bundle" : "the host's repositories")
                        + ": " + group.getValue());
    }

    @Override
    public Script script(String variant) {
        return Script.of(getClass()).with("bundle/stock.sh").knowing("bundle");
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var bundle = BundleFile.pinned(inputs.bundleFile(), inputs.bundleDigest());
        var blobs = bundle.contents().items().stream()
                .filter(item -> inputs.packages().contains(HostStock.pathOf(item)))
                .map(BundleContents.Item::blob)
                .toList();
        return new BlobPush(context, bundle).push(blobs, () -> context.runJob(script(""), inputs));
    }
}
