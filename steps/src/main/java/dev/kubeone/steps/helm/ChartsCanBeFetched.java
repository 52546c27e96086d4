package dev.kubeone.steps.helm;

import dev.kubeone.manifests.files.NamedFile;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Checks that each local Helm chart was sent with the manifest, and contains its dependencies. */
public final class ChartsCanBeFetched implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        var unsent = unsent(view);
        return unsent.isEmpty() ? incomplete(view) : unsent;
    }

    private List<Blocker> incomplete(ClusterView view) {
        var releases = view.manifest().helmReleases();
        return new ApplyHelmRelease()
                .outdated(view, n -> releases.get(n).besideManifest())
                .mapToObj(n -> view.files()
                        .text(NamedFile.helmChart(n))
                        .map(PackedChart::missingDependencies)
                        .filter(missing -> !missing.isEmpty())
                        .map(missing -> blocker(
                                "",
                                "the local chart " + releases.get(n).chart() + " lacks its dependencies in charts/: "
                                        + String.join(", ", missing),
                                "in the chart's source directory, run: helm dependency build")))
                .flatMap(Optional::stream)
                .toList();
    }

    private List<Blocker> unsent(ClusterView view) {
        var releases = view.manifest().helmReleases();
        return IntStream.range(0, releases.size())
                .filter(n -> releases.get(n).besideManifest()
                        && view.files().digestOf(NamedFile.helmChart(n)).isEmpty())
                .mapToObj(releases::get)
                .map(release -> blocker(
                        "",
                        "the local chart " + release.chart() + " of Helm release " + release.releaseName()
                                + " was not sent with the manifest",
                        "start the run again with a client of this version"))
                .toList();
    }
}
