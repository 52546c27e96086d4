package dev.kubeone.steps.bundle;

import dev.kubeone.catalog.releases.KubernetesVersion;
import dev.kubeone.manifests.bundle.Blob;
import dev.kubeone.manifests.bundle.BundleContents;
import dev.kubeone.model.manifest.DynamicWorker;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.PackageSources;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import dev.kubeone.steps.record.Standing;
import dev.kubeone.steps.runtime.ContainerdVersion;
import dev.kubeone.steps.versions.UpgradePath;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Checks, before any change, that a run can finish without a download. */
public final class BundleGuards {
    static final String CREATE = "run kubeone-client bundle create and update packageSources.bundle.digest";
    private static final int SHOWN = 5;

    /** An image is staged, stored and unpacked to about twice its size. A package is stored and unpacked to three times its size. */
    private static final int SPACE_FACTOR = 4;

    private BundleGuards() {}

    public static Stream<Guard> all() {
        return Stream.of(
                new BundleIntact(),
                new OfBundle("BundleComplete", BundleGuards::incomplete),
                new OfBundle("BundlePullPolicy", (view, facts) -> alwaysPulled(view.manifest(), facts.needed())),
                new OfBundle("BundleMachines", (view, facts) -> machines(view.manifest())),
                HostGuard.of(
                                "BundleFitsHost",
                                (view, host) -> view.inspected(BundleFacts.class)
                                        .map(facts -> facts.unknown().get(host.name()))
                                        .or(() -> HostShare.of(view, host).flatMap(BundleGuards::misfit)))
                        .exceptStandIns(),
                HostGuard.of(
                                "BundleDistributionPackages",
                                (view, host) -> withStock(view, host, BundleGuards::unavailable))
                        .exceptStandIns(),
                HostGuard.of("BundleDisk", (view, host) -> withStock(view, host, BundleGuards::space))
                        .exceptStandIns());
    }

    /** Returns the problems that need no host to be found, and that are best known before a bundle is carried to its site. */
    public static Stream<Problem> ofManifest(KubeOneCluster manifest, NeededImages needed) {
        return Stream.concat(alwaysPulled(manifest, needed).stream(), machines(manifest).stream());
    }

    private record OfBundle(String name, BiFunction<ClusterView, BundleFacts, Optional<Problem>> rule)
            implements Guard {
        @Override
        public List<Blocker> blockers(ClusterView view) {
            return view
                    .inspected(BundleFacts.class)
                    .filter(any -> view.manifest().packageSources().bundled())
                    .flatMap(facts -> rule.apply(view, facts))
                    .map(problem -> blocker("", problem))
                    .stream()
                    .toList();
        }
    }

    private static Optional<Problem> incomplete(ClusterView view, BundleFacts facts) {
        return view.inspected(BundleContents.class).flatMap(contents -> {
            var versions = UpgradePath.of(view).hops().stream()
                    .map(UpgradePath.Hop::version)
                    .toList();
            var absent = versions.stream()
                    .filter(version -> !contents.versions().contains(version))
                    .toList();
            if (!absent.isEmpty()) {
                return Problem.of(
                        "the bundle is for Kubernetes " + String.join(", ", contents.versions())
                                + ", but the run needs " + String.join(", ", absent),
                        create(view));
            }
            var charts = view.manifest().helmReleases().stream()
                    .filter(release ->
                            !release.besideManifest() && contents.chart(release).isEmpty())
                    .map(release -> "the chart of Helm release " + release.releaseName());
            var images = Stream.concat(
                            facts.needed().names().stream(),
                            versions.stream()
                                    .flatMap(version -> NeededImages.ofRelease(view.manifest(), version).stream()))
                    .distinct()
                    .filter(name -> contents.image(name).isEmpty());
            return listed(Stream.concat(charts, images).toList())
                    .map(list -> new Problem("the bundle lacks " + list, create(view)));
        });
    }

    /** During an upgrade, the bundle must start at the oldest running version. */
    private static String create(ClusterView view) {
        return view.controlPlanes().stream()
                .flatMap(host ->
                        KubernetesVersion.parse(host.facts().components().version("kube-apiserver")).stream())
                .min(Comparator.naturalOrder())
                .filter(oldest -> !oldest.toString().equals(view.version()))
                .map(oldest -> CREATE.replace("create", "create --from " + oldest))
                .orElse(CREATE);
    }

    private static Optional<Problem> alwaysPulled(KubeOneCluster manifest, NeededImages needed) {
        var plugins =
                manifest.controlPlaneComponents().apiServer().flags().getOrDefault("enable-admission-plugins", "");
        if (manifest.features().alwaysPullImages().enable() || plugins.contains("AlwaysPullImages")) {
            return Problem.of(
                    "the AlwaysPullImages admission plugin makes every pod contact a registry",
                    "turn it off in features.alwaysPullImages or the API server's flags");
        }
        return listed(needed.alwaysPulled())
                .map(
                        list -> new Problem(
                                "imagePullPolicy is Always, so these cannot start without a registry: " + list,
                                "set imagePullPolicy: IfNotPresent in the addon or in the chart's values; Always is the default for the tag latest"));
    }

    private static Optional<Problem> machines(KubeOneCluster manifest) {
        return listed(manifest.dynamicWorkers().stream()
                        .map(DynamicWorker::name)
                        .toList())
                .map(list -> new Problem(
                        "the machines of dynamicWorkers would boot without the bundle: " + list,
                        "list worker nodes under staticWorkers, or use mirrors instead of a bundle"));
    }

    private static Optional<Problem> misfit(HostShare share) {
        var host = share.host();
        if (share.system().isEmpty()
                || host.method(share.view().manifest().packageSources()) != PackageSources.Method.packages) {
            return Problem.of(
                    "the host gets Kubernetes as release binaries, but a bundle has only deb and rpm packages",
                    "use packageSources.kubernetes.method: packages on a system with apt or dnf, or use mirrors instead of a bundle");
        }
        var contents = share.contents();
        if (!contents.systems().contains(share.system())) {
            return Problem.of(
                    "the bundle is for " + String.join(", ", contents.systems()) + ", but the host runs "
                            + share.system(),
                    "add " + share.system() + " to packageSources.bundle.systems, then " + create(share.view()));
        }
        if (!contents.architectures().contains(share.architecture())) {
            return Problem.of(
                    "the bundle is for " + String.join(", ", contents.architectures()) + ", but the host is "
                            + share.architecture(),
                    "add " + share.architecture() + " to packageSources.bundle.architectures, then "
                            + create(share.view()));
        }
        var wanted = ContainerdVersion.wanted(share.view(), host);
        var offered = share.packages().stream()
                .filter(item -> item.kind() == BundleContents.Kind.containerd)
                .map(BundleContents.Item::version);
        return Stream.concat(offered, Stream.of(host.facts().software().containerd()))
                        .anyMatch(version -> ContainerdVersion.satisfies(version, wanted))
                ? Optional.empty()
                : Problem.of(
                        "the host needs containerd " + wanted + ", which the bundle lacks",
                        "set packageSources.containerd.version to \"" + wanted + "\", then " + create(share.view()));
    }

    /** A host that the bundle does not fit has that problem first. */
    private static Optional<Problem> withStock(
            ClusterView view, HostView host, BiFunction<HostShare, HostStock, Optional<Problem>> rule) {
        return HostShare.of(view, host)
                .filter(share -> misfit(share).isEmpty())
                .flatMap(share -> BundleFacts.stock(view, host).flatMap(stock -> rule.apply(share, stock)));
    }

    private static Optional<Problem> unavailable(HostShare share, HostStock stock) {
        return stock.unavailable().isEmpty()
                ? Optional.empty()
                : Problem.of(
                        "these packages are not installed, not in the bundle, and not in a repository that the host can reach: "
                                + String.join(", ", stock.unavailable()).replace("|", " or "),
                        "install them, or put them with their dependencies into the directory packageSources.bundle.packages."
                                + share.system() + ", then " + create(share.view()));
    }

    private static Optional<Problem> space(HostShare share, HostStock stock) {
        var packages =
                share.packages().stream().filter(item -> !stock.has(item)).map(BundleContents.Item::blob);
        var images = share.images().stream()
                .filter(image ->
                        !stock.has(image) && (stock.runtime() || !share.host().member()));
        var neededMb = SPACE_FACTOR
                * Blob.total(Stream.concat(packages, PushImages.blobs(images, share.architecture()).stream())
                        .toList())
                / 1_048_576;
        var free = share.host().facts().machine().freeDiskMb();
        return neededMb <= free
                ? Optional.empty()
                : Problem.of(
                        "/var, or the containerd or kubelet filesystem below it, has " + free
                                + " MB free, but the bundle's packages and images need " + neededMb + " MB",
                        "free or add disk space");
    }

    private static Optional<String> listed(List<String> all) {
        var shown = String.join(", ", all.subList(0, Math.min(SHOWN, all.size())));
        return all.isEmpty()
                ? Optional.empty()
                : Optional.of(all.size() > SHOWN ? shown + " and " + (all.size() - SHOWN) + " more" : shown);
    }

    /** A run needs its bundle. A plan or a drift report, such as that of a pull request, can do without. */
    static final class BundleIntact implements Guard {

        @Override
        public List<Blocker> blockers(ClusterView view) {
            return problem(view).filter(any -> !optional(view)).map(problem -> blocker("", problem)).stream()
                    .toList();
        }

        @Override
        public List<String> warnings(ClusterView view) {
            return problem(view)
                    .filter(any -> optional(view))
                    .map(problem -> "the hosts' packages and images were not compared with the bundle, because "
                            + problem.why())
                    .stream()
                    .toList();
        }

        private static Optional<Problem> problem(ClusterView view) {
            return view.inspected(BundleFacts.class).flatMap(BundleFacts::problem);
        }

        private static boolean optional(ClusterView view) {
            return view.inspected(BundleReader.Absent.class).isPresent()
                    && Standing.of(view)
                            .filter(standing -> standing.requester().planOnly()
                                    || (standing.kind().repairsDrift()
                                            && view.desired().options().fix().isEmpty()))
                            .isPresent();
        }
    }
}
