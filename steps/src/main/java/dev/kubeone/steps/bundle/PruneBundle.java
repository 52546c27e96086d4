package dev.kubeone.steps.bundle;

import dev.kubeone.model.plan.Count;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Removes the packages and images that a bundle has brought to a host, and that neither the manifest nor a rollback needs any more. */
@Does("remove unneeded packages and images of bundles")
public final class PruneBundle implements ScriptStep<PruneBundle.Inputs> {

    /** @param leavesBundle whether the manifest no longer has a bundle */
    public record Inputs(List<String> packages, List<String> images, boolean leavesBundle) {}

    /** @param observed the view before the run, which determines the releases that the run pushes */
    Optional<PlannedStep> planned(ClusterView observed, HostView host) {
        return BundleFacts.stock(observed, host).flatMap(stock -> planned(observed, host, stock));
    }

    private Optional<PlannedStep> planned(ClusterView observed, HostView host, HostStock stock) {
        var packages = new TreeSet<>(stock.packages());
        var images = new TreeSet<>(stock.images().keySet());
        HostShare.of(observed, host).ifPresent(share -> {
            share.packages().forEach(item -> packages.add(HostStock.pathOf(item)));
            share.lastingPackages().forEach(item -> packages.remove(HostStock.pathOf(item)));
            share.images().forEach(image -> images.add(image.name()));
            share.lastingImages().forEach(image -> images.remove(image.name()));
        });
        var leaves = !observed.manifest().packageSources().bundled();
        if (!leaves && packages.isEmpty() && images.isEmpty()) {
            return Optional.empty();
        }
        var reason = leaves
                ? "the manifest has no bundle"
                : "no longer needed: " + Count.of(packages.size(), "package file") + ", "
                        + Count.of(images.size(), "image");
        return Need.of(this, host, reason)
                .inputs(new Inputs(List.copyOf(packages), List.copyOf(images), leaves))
                .skippable()
                .planned();
    }

    @Override
    public Script script(String variant) {
        return Script.of(getClass()).with("bundle/stock.sh").knowing("bundle");
    }
}
