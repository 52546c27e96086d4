package dev.kubeone.steps.observe;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.HostSession;
import dev.kubeone.hosts.Hosts;
import dev.kubeone.hosts.Secret;
import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.steps.check.Collected;
import dev.kubeone.steps.check.HostCheck;
import dev.kubeone.steps.drain.NodeFaults;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.firewall.ConnectionObserver;
import dev.kubeone.steps.hosts.HostAddresses;
import dev.kubeone.steps.hosts.HostFailures;
import dev.kubeone.steps.index.FeatureIndex;
import dev.kubeone.steps.index.HostChecks;
import dev.kubeone.steps.kubeadm.ComponentFlags;
import dev.kubeone.steps.network.PodObserver;
import dev.kubeone.steps.operation.Completion;
import dev.kubeone.steps.pki.TrustedCertificates;
import dev.kubeone.steps.plan.Fault;
import dev.kubeone.steps.proxy.HostProxy;
import dev.kubeone.steps.runtime.ContainerdConfig;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.secrets.RegistryCredentials;
import dev.kubeone.steps.secrets.Secrets;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Observes a host with one SSH command, in which the collectors of all checks run in parallel.
 *
 * @param clock the reference for measuring the clock skew of hosts
 */
public record HostObserver(Hosts hosts, OsCatalog catalog, Clock clock) {
    /** The script enforces the collectors' limits. This one only covers a host that stops responding. */
    private static final Duration LIMIT = Duration.ofSeconds(250);

    static final String BASE = "collect host \"the host\" 60 "
            + Script.file("observe/host.sh")
                    .with(
                            "check/functions.sh",
                            "access/api-server-files.sh",
                            "kubelet/record.sh",
                            "kubelet/static-pods.sh")
                    .compact();

    private static final String SCRIPT =
            script(Stream.concat(Stream.of(BASE), HostChecks.ALL.stream().map(HostCheck::invocation)));

    private static final String DIAGNOSIS =
            script(Stream.concat(Stream.of(BASE), NodeFaults.CHECKS.stream().map(HostCheck::invocation)));

    /** A diagnosis delays the step that it is for. */
    private static final Duration DIAGNOSIS_LIMIT = Duration.ofSeconds(50);

    public HostObserver(Hosts hosts, OsCatalog catalog) {
        this(hosts, catalog, Clock.systemUTC());
    }

    /** Runs the invocations in parallel. */
    public static String script(Stream<String> invocations) {
        return Script.file("observe/run-collectors.sh").withoutPrelude()
                + invocations.collect(Collectors.joining("\n", "", "\nrun_collectors\n"));
    }

    /** Reports an unreachable host as a result and does not throw. */
    public HostFacts observe(KubeOneCluster manifest, HostConfig host, Secrets secrets) {
        var environment = new HashMap<>(environment(manifest, host));
        logins(manifest, secrets).forEach((name, value) -> environment.put(name, value.reveal()));
        var command = new Command("observe", SCRIPT, environment, LIMIT);
        return observe(host, command, session -> tunnel(manifest, host, session), flagsOf(manifest));
    }

    /** The secrets in the files of hosts, which compare them. A guard reports a reference that cannot be resolved. */
    private static Map<String, Secret> logins(KubeOneCluster manifest, Secrets secrets) {
        try {
            var registries = RegistryCredentials.references(new ContainerdConfig(manifest, "").credentials());
            var all = new HashMap<>(RegistryCredentials.values(registries, secrets));
            all.putAll(HostProxy.login(
                    manifest.proxy().username(), manifest.proxy().password(), secrets));
            return all;
        } catch (OperatorException unresolved) {
            return Map.of();
        }
    }

    /** Runs only the checks that find faults of a node. They need no manifest, which a running step does not have. */
    public List<Fault> diagnose(HostConfig host) {
        var command = new Command("observe", DIAGNOSIS, diagnosisEnvironment(host), DIAGNOSIS_LIMIT);
        return NodeFaults.of(observe(host, command, session -> "", component -> List.of()));
    }

    /** The empty lists skip the probes that compare the host with a manifest. */
    public static Map<String, String> diagnosisEnvironment(HostConfig host) {
        return Map.of(
                "ADDRESS",
                host.privateAddress(),
                "FILES",
                "",
                "MODULES",
                "",
                "CPU_FLAGS",
                "",
                "NETWORKS",
                "",
                "PROGRAMS",
                "",
                "SOURCES",
                "",
                "SYSCTLS",
                "");
    }

    private HostFacts observe(
            HostConfig host,
            Command command,
            Function<HostSession, String> moreLines,
            Function<String, List<String>> flags) {
        var name = host.displayName();
        try {
            var asked = clock.millis();
            var session = hosts.session(HostAddresses.of(host));
            var result = session.run(command);
            var answered = clock.millis();
            if (!result.succeeded()) {
                return failed(
                        name,
                        "the script exited with code " + result.exitCode() + ": "
                                + result.stderr().strip().replaceFirst("(?s)^.*\n", ""));
            }
            var facts = facts(flags, name, result.stdout() + moreLines.apply(session), asked, answered);
            return facts.checks().stream()
                    .filter(fact -> fact.key().equals("host." + CheckFact.INCOMPLETE))
                    .findFirst()
                    .map(fact -> failed(name, fact.value(1)))
                    .orElse(facts);
        } catch (HostException e) {
            return HostFacts.unreachable(name, HostFailures.of("observe the host", e));
        }
    }

    /** Parses the script's output; see {@link HostFactsParser} for the times. */
    public static HostFacts facts(KubeOneCluster manifest, String host, String output, long askedMs, long answeredMs) {
        return facts(flagsOf(manifest), host, output, askedMs, answeredMs);
    }

    private static HostFacts facts(
            Function<String, List<String>> flags, String host, String output, long askedMs, long answeredMs) {
        var collected = new Collected(output);
        new NodeFiles(collected).read(flags);
        return HostFactsParser.parse(host, collected, askedMs, answeredMs);
    }

    private static Function<String, List<String>> flagsOf(KubeOneCluster manifest) {
        return component -> ComponentFlags.observed(manifest, component);
    }

    /**
     * Tests TCP forwarding, which sshd_config, authorized_keys and certificates can each forbid. Returns a line in the
     * script's format.
     */
    private static String tunnel(KubeOneCluster manifest, HostConfig host, HostSession session) {
        return !manifest.controlPlane().hosts().contains(host) || session.forwards("127.0.0.1", 6443)
                ? ""
                : "check.endpoint=forwardingRefused\t127.0.0.1:6443\n";
    }

    /** Returns an observer for control planes that uses the same connections. */
    public SafetyObserver safety() {
        return new SafetyObserver(hosts);
    }

    public PodObserver pods() {
        return new PodObserver(hosts);
    }

    public ConnectionObserver connections() {
        return new ConnectionObserver(hosts);
    }

    private static HostFacts failed(String host, String why) {
        var next = "check that the host is not overloaded and has bash, coreutils and a readable /etc/os-release";
        return HostFacts.unreachable(
                host, new Failure(FailureKind.COMMAND_FAILED, "observe the host", host, why, next));
    }

    /** The inputs of all collectors. Those that depend on several subjects are computed here. */
    public Map<String, String> environment(KubeOneCluster manifest, HostConfig host) {
        var shared = Map.of(
                "BRINGS_CA", String.valueOf(TrustedCertificates.wanted(manifest)),
                "FILES", lines(feature -> feature.files(manifest, catalog)) + "\n" + Completion.paths(),
                "SOURCES", lines(feature -> feature.sources(manifest)),
                "WANTED", manifest.versions().kubernetes(),
                "HTTP_PROXY", manifest.proxy().http(),
                "HTTPS_PROXY", manifest.proxy().https(),
                "NO_PROXY", HostProxy.noProxy(manifest));
        return Stream.concat(Stream.of(shared), HostChecks.ALL.stream().map(check -> check.environment(manifest, host)))
                .flatMap(variables -> variables.entrySet().stream())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Returns the distinct items that the features need observed, one per line. */
    private static String lines(Function<Feature, Stream<String>> wanted) {
        return FeatureIndex.ALL.stream().flatMap(wanted).distinct().collect(Collectors.joining("\n"));
    }
}
