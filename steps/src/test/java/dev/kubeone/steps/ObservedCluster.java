package dev.kubeone.steps;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.facts.HostFacts.ClusterState;
import dev.kubeone.model.facts.SafetyFacts;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.check.Collected;
import dev.kubeone.steps.check.HostCheck;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.DesiredCluster;
import dev.kubeone.steps.planner.Planner;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The running example cluster, with facts and a manifest that a test changes. */
public final class ObservedCluster {
    public static final List<String> CONTROL_PLANES = List.of("cp-1", "cp-2", "cp-3");

    public KubeOneCluster manifest = Example.manifest();
    public ApiFacts api;

    private final Map<String, HostFacts> hosts = new LinkedHashMap<>();

    public ObservedCluster() {
        var facts = UpgradeExample.at("1.34.4").wanted().facts();
        api = facts.api();
        facts.hosts().forEach(host -> hosts.put(host.host(), host));
        hosts.keySet()
                .forEach(host ->
                        change(host, cluster -> cluster.toBuilder().caHash("ca").build()));
    }

    public void add(String host, CheckFact... facts) {
        var all = Stream.concat(hosts.get(host).checks().stream(), Stream.of(facts));
        hosts.put(host, hosts.get(host).toBuilder().checks(all.toList()).build());
    }

    public void change(String host, UnaryOperator<ClusterState> change) {
        hosts.put(
                host, Example.with(hosts.get(host), change.apply(hosts.get(host).cluster())));
    }

    public void put(HostFacts host) {
        hosts.put(host.host(), host);
    }

    public Plan plan(RunKind kind, Record options) {
        return Planner.plan(kind, view(RunOptions.of(options)));
    }

    public ClusterView view() {
        return view(RunOptions.NONE);
    }

    private ClusterView view(RunOptions options) {
        return ClusterView.of(
                new DesiredCluster(manifest, Example.COMPONENTS, FileBundle.EMPTY, options),
                new ClusterFacts(List.copyOf(hosts.values()), api, FormerHosts.NONE),
                OsCatalog.shipped());
    }

    public Plan plan(RunKind kind) {
        return plan(kind, new RunKind.ApplyOptions(Set.of(DriftKind.values()), false, false));
    }

    /** Returns the IDs of the steps with a matching name, in order. */
    public static List<String> ids(Plan plan, String names) {
        assertThat(plan.blockers()).isEmpty();
        return plan.steps()
                .filter(step -> step.name().matches(names))
                .map(PlannedStep::id)
                .toList();
    }

    public static List<String> blockers(Plan plan) {
        return plan.blockers().stream()
                .map(blocker -> blocker.guard() + ": " + blocker.why())
                .toList();
    }

    /** Replaces the example's optional fields with these. */
    public ObservedCluster with(String yaml) {
        var read = ManifestReader.of("""
                apiVersion: kubeone.k8c.io/v1beta2
                kind: KubeOneCluster
                name: demo
                versions: {kubernetes: 1.34.4}
                cloudProvider: {none: {}}
                controlPlane: {hosts: [{publicAddress: 192.0.2.11}]}
                """ + yaml).read();
        assertThat(read.problems()).isEmpty();
        var more = read.manifest();
        manifest = manifest.toBuilder()
                .controlPlaneComponents(more.controlPlaneComponents())
                .kubeletConfig(more.kubeletConfig())
                .kubeadm(more.kubeadm())
                .files(more.files())
                .drain(more.drain())
                .features(yaml.contains("features:") ? more.features() : manifest.features())
                .clusterNetwork(
                        yaml.contains("cni:")
                                ? manifest.clusterNetwork()
                                        .with(more.clusterNetwork().cni())
                                : manifest.clusterNetwork())
                .build();
        return this;
    }

    public HostFacts host(String name) {
        return hosts.get(name);
    }

    /** Adds what a check derives from these files, by their names in its report. */
    public void report(String host, HostCheck<?> check, Map<String, String> files) {
        var lines = files.entrySet().stream()
                .map(file -> file.getKey() + " "
                        + Base64.getEncoder().encodeToString(file.getValue().getBytes(UTF_8)))
                .toList();
        var collected = new Collected("");
        lines.forEach(line -> collected.put("report." + check.name(), line));
        check.interpret(collected);
        add(host, collected.facts().toArray(CheckFact[]::new));
    }

    public void contents(SafetyFacts.Contents contents, SafetyFacts.BudgetFacts... budgets) {
        var safety = api.safety();
        api = api.with(new SafetyFacts(
                List.of(budgets),
                safety.unavailable(),
                safety.deprecatedApis(),
                safety.etcd(),
                safety.webhooks(),
                safety.webhooksOnOneNode(),
                safety.kubeadmSettings(),
                safety.refusedPods(),
                safety.forbiddenPods(),
                contents));
    }
}
