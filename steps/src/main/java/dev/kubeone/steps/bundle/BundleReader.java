package dev.kubeone.steps.bundle;

import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.Hosts;
import dev.kubeone.manifests.bundle.BundleContents;
import dev.kubeone.manifests.bundle.BundleFile;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.steps.hosts.HostAddresses;
import dev.kubeone.steps.hosts.HostFailures;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import dev.kubeone.steps.step.Parallel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Verifies the manifest's bundle and reads what each host has of it. Without a bundle, only hosts that once had one are read. */
public record BundleReader(Hosts hosts) {
    private static final int MOST_AT_ONCE = 50;

    public ClusterView addedTo(ClusterView view) {
        var named = view.manifest().packageSources().bundle();
        if (named == null) {
            var former = view.servingHosts().stream()
                    .filter(host -> host.facts().files().containsKey(HostStock.MARKER))
                    .toList();
            return former.isEmpty() ? view : view.inspecting(stocks(view, former));
        }
        BundleFile bundle;
        try {
            bundle = BundleFile.pinned(named.file(), named.digest()).verified();
        } catch (OperatorException e) {
            var marked = Files.exists(Path.of(named.file())) ? view : view.inspecting(new Absent());
            return marked.inspecting(new BundleFacts(
                    Problem.of(e.failure().why(), e.failure().next()), BundleFacts.NO_IMAGES, Map.of(), Map.of()));
        }
        var contents = bundle.contents();
        var bundled = view.inspecting(contents);
        var read = stocks(bundled, hostsOf(view));
        var onHosts = read.stocks().values().stream().flatMap(stock -> stock.images().keySet().stream());
        var held = new BundledComponents(view, contents).held(onHosts.collect(Collectors.toSet()));
        var needed = NeededImages.of(
                view.desired(),
                release -> contents.chart(release).map(chart -> bundle.bytes(chart.blob())),
                held.reasons().keySet());
        // Only the release that has created the bundle knows which of its images the held components run.
        var all = held.reasons().isEmpty()
                ? needed
                : needed.and(contents.images().stream().map(BundleContents.Image::name));
        return bundled.inspecting(held)
                .inspecting(new BundleFacts(Optional.empty(), all, read.stocks(), read.unknown()));
    }

    /** The bundle's file is not on this machine. */
    record Absent() {}

    /** Returns the hosts of the manifest and those that leave. */
    static List<HostView> hostsOf(ClusterView view) {
        return Stream.concat(view.hosts().stream(), view.leaving().stream()).toList();
    }

    private record Reading(String host, Optional<HostStock> stock, Optional<Problem> problem) {}

    private BundleFacts stocks(ClusterView view, List<HostView> all) {
        var asked =
                all.stream().filter(host -> host.observed() && host.supported()).toList();
        var stocks = new TreeMap<String, HostStock>();
        var unknown = new TreeMap<String, Problem>();
        try {
            for (var reading : Parallel.map(MOST_AT_ONCE, asked, host -> read(view, host))) {
                reading.stock().ifPresent(stock -> stocks.put(reading.host(), stock));
                reading.problem().ifPresent(problem -> unknown.put(reading.host(), problem));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new HostException(
                    HostException.Kind.UNREACHABLE, "", "checking the hosts was interrupted", "retry", e);
        }
        return new BundleFacts(Optional.empty(), BundleFacts.NO_IMAGES, stocks, unknown);
    }

    private Reading read(ClusterView view, HostView host) {
        var share = HostShare.of(view, host);
        var required = share.map(HostShare::distributionPackages).orElse(List.of());
        var unsupplied = required.stream()
                .filter(name -> !share.orElseThrow().supplies(name))
                .toList();
        try {
            var stock = HostStock.read(hosts.session(HostAddresses.of(host.config())), List.of(), required, unsupplied);
            return new Reading(host.name(), Optional.of(stock), Optional.empty());
        } catch (HostException e) {
            return unknown(host, HostFailures.of("", e));
        } catch (OperatorException e) {
            return unknown(host, e.failure());
        }
    }

    private static Reading unknown(HostView host, Failure failure) {
        return new Reading(
                host.name(),
                Optional.empty(),
                Optional.of(Problem.unknown("the host's packages and images", failure.why())));
    }
}
