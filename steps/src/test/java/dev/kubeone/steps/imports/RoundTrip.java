package dev.kubeone.steps.imports;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.imports.ImportRequest;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.UpgradeExample;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.planner.Planner;
import dev.kubeone.steps.render.Yaml;
import dev.kubeone.steps.settings.SettingsReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Imports a cluster into a new manifest, and plans its adoption with that manifest. */
final class RoundTrip {
    private static final String SEED = """
            apiVersion: kubeone.k8c.io/v1beta2
            kind: KubeOneCluster
            name: imported
            versions: {kubernetes: 1.34.4}
            cloudProvider: {none: {}}
            clusterNetwork: {cni: {external: {}}}
            controlPlane: {hosts: [{publicAddress: 192.0.2.11}]}
            """;

    private RoundTrip() {}

    /** Asserts that the adoption accepts the manifest, and returns the view that it was planned from. */
    static ClusterView assertAdoptable(SettingsReport report) {
        var manifest = manifest(report);
        var nodes = Yaml.read(report.text("nodes"))
                .valueStream()
                .filter(node -> node.path(4).asText().isEmpty())
                .map(node -> new NodeFacts(
                        node.path(0).asText(),
                        true,
                        node.path(1).has("node-role.kubernetes.io/control-plane"),
                        true,
                        manifest.versions().kubernetes(),
                        node.path(2).findValuesAsText("address"),
                        Map.of(),
                        Map.of(),
                        List.of(),
                        ""))
                .toList();
        var hosts = nodes.stream().map(node -> host(manifest, node, report)).toList();
        var view = Example.wanted(
                manifest,
                new ClusterFacts(
                        hosts,
                        ApiFacts.NONE.toBuilder().reachable(true).nodes(nodes).build(),
                        FormerHosts.NONE));

        var plan = Planner.plan(RunKind.ADOPT, view);

        assertThat(plan.blockers()).isEmpty();
        assertThat(plan.warnings()).noneMatch(warning -> warning.contains("unreachable"));
        assertThat(plan.steps())
                .filteredOn(step -> step.name().equals("RecordOwnership"))
                .hasSameSizeAs(nodes);
        return view;
    }

    private static KubeOneCluster manifest(SettingsReport report) {
        var seed = ManifestReader.of(SEED).read().manifest();
        var imported = ClusterImport.of(
                new ImportRequest(seed, true, "files", ""),
                seed.leader(),
                report,
                paths -> new SettingsReport(List.of()));
        var tree = (ObjectNode) Yaml.read(SEED);
        for (var addition : imported.additions()) {
            var path = JsonPointer.compile(
                    addition.path().stream().map(part -> "/" + part).collect(Collectors.joining()));
            var value = Yaml.read(addition.yaml()).path("value");
            if (value instanceof ArrayNode items) {
                tree.withArray(path).addAll(items);
            } else {
                tree.withObject(path.head()).set(path.last().getMatchingProperty(), value);
            }
        }
        var result = ManifestReader.of(tree.toString()).read();
        assertThat(result.problems()).isEmpty();
        return result.manifest();
    }

    /** Returns what an observation finds on the host of a node. */
    private static HostFacts host(KubeOneCluster manifest, NodeFacts node, SettingsReport report) {
        var config = manifest.hosts().stream()
                .filter(host -> host.hostname().equals(node.name()))
                .findFirst()
                .orElseThrow();
        var checks = new ArrayList<CheckFact>();
        report.text("apiServers")
                .lines()
                .map(line -> line.split("[ :]", 3))
                .filter(server -> server[0].equals(node.name()))
                .forEach(server -> {
                    checks.add(CheckFact.of("adoption.apiServer", server[1], server[2], "registry.k8s.io"));
                    if (server[1].equals(config.privateAddress())) {
                        checks.add(CheckFact.of("network.advertisesAddress"));
                    }
                });
        var like = UpgradeExample.at(node.kubeletVersion())
                .wanted()
                .facts()
                .host(node.controlPlane() ? "cp-1" : "w-1")
                .orElseThrow();
        return Example.bare(config, Example.DEBIAN).toBuilder()
                .software(like.software())
                .components(like.components())
                .cluster(like.cluster().toBuilder()
                        .owner("")
                        .complete(false)
                        .caHash("ca")
                        .build())
                .checks(checks)
                .build();
    }
}
