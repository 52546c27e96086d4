package dev.kubeone.steps.observe;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.CommandResult;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.HostSession;
import dev.kubeone.hosts.Hosts;
import dev.kubeone.model.facts.Foreign;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.manifest.ClusterSubnet;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.feature.Features;
import dev.kubeone.steps.guards.FreePorts;
import dev.kubeone.steps.hosts.HostAddresses;
import dev.kubeone.steps.hosts.HostFailures;
import dev.kubeone.steps.render.ComponentFlags;
import dev.kubeone.steps.render.HostFiles;
import dev.kubeone.steps.render.TrustedCertificates;
import dev.kubeone.steps.scripts.Script;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks at one host with one command. */
public final class HostObserver {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String SCRIPT = Script.file("observe/observe.sh")
            .knowing("observe")
            .with(
                    "kubernetes/record.sh",
                    "kubernetes/certificates.sh",
                    "kubernetes/earlier-node.sh",
                    "kubernetes/etcd.sh",
                    "kubernetes/pod-range.sh",
                    "kubernetes/service-probe.sh",
                    "kubernetes/kubelet-runs.sh",
                    "kubernetes/static-pods.sh",
                    "kubernetes/forwarding.sh",
                    "observe/foreign.sh",
                    "observe/reach.sh")
            .withoutPrelude();

    /** Results that a slow response alone can cause. */
    private static final Set<Foreign.Kind> PROBED =
            Set.of(Foreign.Kind.UNKNOWN, Foreign.Kind.NO_API, Foreign.Kind.NO_SERVICES);

    private static final Set<FailureKind> SCRIPT_FAILED =
            Set.of(FailureKind.COMMAND_FAILED, FailureKind.COMMAND_TIMED_OUT);

    private final Hosts hosts;
    private final OsCatalog catalog;
    private final Clock clock;

    public HostObserver(Hosts hosts, OsCatalog catalog) {
        this(hosts, catalog, Clock.systemUTC());
    }

    /** @param clock what the clocks of hosts are compared with */
    public HostObserver(Hosts hosts, OsCatalog catalog, Clock clock) {
        this.clock = clock;
        this.hosts = hosts;
        this.catalog = catalog;
    }

    /** Facts of a host; one that cannot be reached is a fact too. If a probe fails or times out, the host is observed again. */
    public HostFacts observe(KubeOneCluster manifest, HostConfig host) {
        var facts = observeOnce(manifest, host);
        return inconclusive(facts) ? observeOnce(manifest, host) : facts;
    }

    private static boolean inconclusive(HostFacts facts) {
        return facts.reachable()
                ? facts.foreign().stream().anyMatch(found -> PROBED.contains(found.kind()))
                : SCRIPT_FAILED.contains(facts.silence().kind());
    }

    private HostFacts observeOnce(KubeOneCluster manifest, HostConfig host) {
        var name = host.displayName();
        try {
            var asked = clock.millis();
            var session = hosts.session(HostAddresses.of(host));
            var result = session.run(new Command("observe", SCRIPT, environment(manifest, host), LIMIT));
            var answered = clock.millis();
            return result.succeeded()
                    ? HostFactsParser.parse(name, result.stdout() + tunnel(manifest, host, session), asked, answered)
                    : HostFacts.unreachable(name, failed(name, result));
        } catch (HostException e) {
            return HostFacts.unreachable(name, HostFailures.of("look at the host", e));
        }
    }

    /** As a line of the script's. Tried, since sshd_config, authorized_keys and certificates can each forbid it. */
    private static String tunnel(KubeOneCluster manifest, HostConfig host, HostSession session) {
        return !manifest.controlPlane().hosts().contains(host) || session.forwards("127.0.0.1", 6443)
                ? ""
                : "foreign=FORWARDING|127.0.0.1:6443|\n";
    }

    /** Looks at control planes through the same connections. */
    public SafetyObserver safety() {
        return new SafetyObserver(hosts);
    }

    /** Tries new pods. */
    public PodObserver pods() {
        return new PodObserver(hosts);
    }

    /** Tries connections between hosts. */
    public ConnectionObserver connections() {
        return new ConnectionObserver(hosts);
    }

    private static Failure failed(String host, CommandResult result) {
        var lines = result.stderr().strip().split("\n");
        return new Failure(
                FailureKind.COMMAND_FAILED,
                "look at the host",
                host,
                "the script ended with exit code " + result.exitCode() + ": " + lines[lines.length - 1],
                "check that the host is not overloaded and has bash, coreutils and a readable /etc/os-release");
    }

    private Map<String, String> environment(KubeOneCluster manifest, HostConfig host) {
        return Map.ofEntries(
                Map.entry("ADDRESS", host.privateAddress()),
                Map.entry("BRINGS_CA", String.valueOf(TrustedCertificates.wanted(manifest))),
                Map.entry("FILES", lines(feature -> feature.files(manifest, catalog))),
                Map.entry("FLAGS", ComponentFlags.asked(manifest)),
                Map.entry(
                        "PORTS",
                        FreePorts.CONTROL_PLANE.stream().map(String::valueOf).collect(Collectors.joining(" "))),
                Map.entry("MODULES", String.join(" ", HostFiles.WANTED_MODULES)),
                Map.entry("SYSCTLS", String.join(" ", new TreeSet<>(HostFiles.WANTED_SYSCTL.keySet()))),
                Map.entry("NETWORKS", networks(manifest, subnet -> true)),
                Map.entry("SERVICES", networks(manifest, ClusterSubnet::ofServices)),
                Map.entry("SOURCES", lines(feature -> feature.sources(manifest))),
                Map.entry("ENDPOINT", manifest.apiEndpoint().host()),
                Map.entry("SERVER", "https://" + manifest.controlPlaneEndpoint()),
                Map.entry("WANTED", manifest.versions().kubernetes()),
                Map.entry("HTTP_PROXY", manifest.proxy().http()),
                Map.entry("HTTPS_PROXY", manifest.proxy().https()),
                Map.entry("NO_PROXY", HostFiles.noProxy(manifest)));
    }

    private static String networks(KubeOneCluster manifest, Predicate<ClusterSubnet> which) {
        return ClusterSubnet.of(manifest.clusterNetwork()).stream()
                .filter(which)
                .map(ClusterSubnet::text)
                .collect(Collectors.joining(" "));
    }

    /** What all features want looked at, each thing once. */
    private static String lines(Function<Feature, Stream<String>> wanted) {
        return Features.ALL.stream().flatMap(wanted).distinct().collect(Collectors.joining("\n"));
    }
}
