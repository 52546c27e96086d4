package dev.kubeone.steps.packages;

import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.ManagedFiles;
import dev.kubeone.steps.step.Need;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Configures the package repositories for Kubernetes and containerd. */
@Does("configure package repositories")
@Uses("scripts/aside.sh")
public final class ConfigureRepositories implements HostScript<ConfigureRepositories.Inputs> {
    /**
     * @param presentLists pre-existing files that already define one of the repositories
     * @param retiredLists pre-existing files to move aside, one per line
     */
    public record Inputs(
            String family,
            String osId,
            String kubernetesRepository,
            String containerdRepository,
            String kubernetesList,
            String containerdList,
            Optional<List<String>> presentLists,
            Optional<String> retiredLists)
            implements OfFamily {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var family = host.family();
        if (family.packages().isEmpty()
                || !wanted(view, host)
                || !view.manifest().systemPackages().configureRepositories()) {
            return Optional.empty();
        }
        var files = family.packages().orElseThrow().repositories();
        var repositories = new Repositories(view.manifest(), host);
        var retired = Optional.of(repositories.retired()).filter(paths -> !paths.isEmpty());
        var differences = Stream.of(
                        ManagedFiles.differing(host, files.kubernetes().path(), repositories.kubernetesList()),
                        ManagedFiles.differing(host, files.containerd().path(), repositories.containerdList()),
                        presentIsUsed(host, repositories),
                        retired.map(paths -> Difference.because(
                                "retired package sources are moved aside until a reset: " + String.join(", ", paths))))
                .flatMap(Optional::stream)
                .toList();
        return differences.isEmpty()
                ? Optional.empty()
                : Need.of(this, host, differences)
                        .inputs(new Inputs(
                                family.name(),
                                host.facts().os().id(),
                                repositories.kubernetes(),
                                repositories.containerd(),
                                repositories.kubernetesList(),
                                repositories.containerdList(),
                                Optional.of(repositories.present()),
                                retired.map(paths -> String.join("\n", paths))))
                        .planned();
    }

    @Override
    public boolean wanted(ClusterView view, HostView host) {
        return !view.manifest().packageSources().bundled();
    }

    /** Plans the step for a pre-existing source too, because its package index may never have been fetched. */
    private static Optional<Difference> presentIsUsed(HostView host, Repositories repositories) {
        return host.facts().software().kubelet().isEmpty()
                        && !repositories.present().isEmpty()
                ? Optional.of(Difference.because("using the pre-existing " + String.join(", ", repositories.present())
                        + " instead of adding a duplicate source"))
                : Optional.empty();
    }
}
