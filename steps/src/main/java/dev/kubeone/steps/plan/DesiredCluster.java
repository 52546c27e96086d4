package dev.kubeone.steps.plan;

import dev.kubeone.model.manifest.Features;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.Versions;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.steps.addons.objects.Components;
import dev.kubeone.steps.addons.objects.ResolvedObjects;
import dev.kubeone.steps.secrets.ResolvedReferences;
import dev.kubeone.steps.secrets.Secrets;

/**
 * The desired state and options of a run.
 *
 * @param components renders components and addons
 * @param files the files sent with the manifest; absent in histories of older versions
 * @param references the values of the manifest's secret references
 */
public record DesiredCluster(
        KubeOneCluster manifest,
        Components components,
        FileBundle files,
        RunOptions options,
        ResolvedReferences references) {
    public DesiredCluster {
        files = files == null ? FileBundle.EMPTY : files;
    }

    /** Leaves the references unresolved. */
    public DesiredCluster(KubeOneCluster manifest, Components components, FileBundle files, RunOptions options) {
        this(manifest, components, files, options, ResolvedReferences.NONE);
    }

    /** Returns a copy with the references resolved on this worker. */
    public DesiredCluster resolvedWith(Secrets secrets) {
        return new DesiredCluster(
                manifest, components, files, options, ResolvedReferences.of(manifest, files, secrets));
    }

    /** Uses no files and the default options. */
    public static DesiredCluster of(KubeOneCluster manifest, Components components) {
        return new DesiredCluster(manifest, components, FileBundle.EMPTY, RunOptions.NONE);
    }

    public DesiredCluster with(RunOptions other) {
        return new DesiredCluster(manifest, components, files, other, references);
    }

    DesiredCluster with(Features features) {
        return new DesiredCluster(manifest.with(features), components, files, options, references);
    }

    ResolvedObjects objects() {
        return new ResolvedObjects(components, manifest, files, references);
    }

    /** Returns a copy with a different target version. */
    public DesiredCluster to(String version) {
        var varied = manifest.toBuilder().versions(new Versions(version)).build();
        return new DesiredCluster(varied, components, files, options, references);
    }
}
