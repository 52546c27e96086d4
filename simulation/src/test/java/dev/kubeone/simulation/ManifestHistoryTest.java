package dev.kubeone.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.kubeadm.KubeProxyDocument;
import dev.kubeone.steps.kubeadm.KubeletSettings;
import dev.kubeone.steps.render.Yaml;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Applying A and then B gives the same effective settings as installing B. */
class ManifestHistoryTest {
    private static final RunOptions ALL = RunOptions.NONE.withFix(EnumSet.allOf(DriftKind.class));
    private static final String IPVS = "{clusterNetwork: {kubeProxy: {ipvs: {}}}}";
    private static final String CILIUM =
            "{features: {nodeLocalDNS: {deploy: false}}, clusterNetwork: {kubeProxy: {skipInstallation: true}, cni: {flannel: null, cilium: {kubeProxyReplacement: strict}}}}";
    private static final String CANAL = "{clusterNetwork: {cni: {flannel: null, canal: {}}}}";

    /** These have no case: they need a provider, a chart repository or real host software, or are one-way by design. */
    private static final String ELSEWHERE =
            "cloudProvider\\..*|(machineController|operatingSystemManager)|helmReleases.*"
                    + "|apiEndpoint\\.(host|port|virtualIP)|packageSources.*|addons(\\.deleteData)?|systemPackages|clusterNetwork\\.podSubnet";

    /** @param common what both manifests have */
    private record Case(String field, String value, String common) {
        Case(String field, String value) {
            this(field, value, "{}");
        }

        /** Returns a fragment that sets the field. */
        String change() {
            var change = value;
            var names = field.split("\\.", -1);
            for (var n = names.length - 1; n >= 0; n--) {
                change = names[n].endsWith("[]")
                        ? "{" + names[n].replace("[]", ": [") + change + "]}"
                        : "{" + names[n] + ": " + change + "}";
            }
            return change;
        }
    }

    static Stream<Case> cases() {
        var ofHosts = Stream.of("controlPlane", "staticWorkers")
                .flatMap(group -> Stream.of(
                        new Case(group + ".hosts[].labels", "{a: b}"),
                        new Case(group + ".hosts[].annotations", "{a: b}"),
                        new Case(group + ".hosts[].taints", "[{key: a, effect: PreferNoSchedule}]"),
                        new Case(
                                group + ".hosts[].kubelet",
                                "{maxPods: 40, kubeReserved: {cpu: 1}}",
                                "{kubeletConfig: {kubeReserved: {memory: 1Gi}}}")));
        return Stream.concat(
                ofHosts,
                Stream.of(
                        new Case(
                                "kubeletConfig",
                                "{maxPods: 50, podPidsLimit: 99, systemReserved: {memory: 500Mi}, kubeReserved: {cpu: 1},"
                                        + " evictionHard: {pid.available: 5%}, imageGCHighThresholdPercent: 70, imageGCLowThresholdPercent: 60,"
                                        + " imageMinimumGCAge: 9m, imageMaximumGCAge: 9h}"),
                        new Case(
                                "kubeletConfig.systemReserved",
                                "{cpu: 1}",
                                "{kubeletConfig: {systemReserved: {memory: 1Gi}}}"),
                        new Case("kubeletConfig.extraConfig", "{serializeImagePulls: false}"),
                        new Case("tlsCipherSuites.kubelet", "[TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256]"),
                        new Case("loggingConfig", "{containerLogMaxSize: 20Mi}"),
                        new Case(
                                "clusterNetwork.clusterDNS",
                                "[192.0.2.53]",
                                "{features: {nodeLocalDNS: {deploy: false}}}"),
                        new Case(
                                "clusterNetwork.kubeProxy",
                                "{ipvs: {scheduler: lc}, extraConfig: {conntrack: {min: 1}}}"),
                        new Case("features.nodeLocalDNS", "{deploy: false}", IPVS),
                        new Case("features.coreDNS", "{replicas: 3, deployPodDisruptionBudget: false}"),
                        new Case("features.metricsServer", "{enable: false}"),
                        new Case("clusterNetwork.cni.flannel", "{backend: host-gw, mtu: 1400}"),
                        new Case("clusterNetwork.cni.canal", "{mtu: 1400}", CANAL),
                        new Case(
                                "clusterNetwork.cni.cilium",
                                "{enableHubble: true, enableGatewayAPI: true, enableL2Announcements: true,"
                                        + " enableLocalRedirectPolicy: true}",
                                CILIUM),
                        new Case("apiEndpoint.watchdog", "false"),
                        new Case(
                                "containerRuntime",
                                "{containerd: {sandboxImage: 'r.example.com/pause:3', registries: {r.example.com: {mirrors: ['https://m.example.com']}}}}"),
                        new Case("registryConfiguration", "{overwriteRegistry: r.example.com}"),
                        new Case("proxy", "{http: 'http://p.example.com:3128', noProxy: example.com}"),
                        new Case("journald", "{systemMaxUse: 1G}"),
                        new Case("files[]", "{path: /etc/shop, content: a}"),
                        new Case("addons.addons[]", "{name: etcd-defrag}")));
    }

    /** Fields that restart the control plane are left out, because its static pods are generated again as a whole. */
    @Test
    void everyFieldThatChangesNodesOrObjectsHasACase() throws IOException {
        try (var meanings =
                ManifestReader.class.getResourceAsStream("/dev/kubeone/manifests/comparing/meanings.yaml")) {
            assertThat(Yaml.read(new String(meanings.readAllBytes(), StandardCharsets.UTF_8))
                            .valueStream()
                            .filter(meaning -> meaning.path("effect").asText().matches("NODE|OBJECTS"))
                            .map(meaning -> meaning.path("path").asText()))
                    .isNotEmpty()
                    .allMatch(path -> path.matches(ELSEWHERE)
                            || cases().anyMatch(each -> (path + ".").startsWith(each.field() + ".")));
        }
    }

    @ParameterizedTest
    @MethodSource("cases")
    void addingOrRemovingAFieldGivesWhatAnInstallGives(Case each, @TempDir Path folder) throws IOException {
        var without = ManifestText.with(each.common());
        var with = ManifestText.with(each.common(), each.change());
        var removing = new Cluster(folder.resolve("removing"));
        var adding = new Cluster(folder.resolve("adding"));
        var installedWith = removing.after(RunKind.INSTALL, with);
        var installedWithout = adding.after(RunKind.INSTALL, without);

        assertThat(installedWith).isNotEqualTo(installedWithout);
        assertThat(removing.after(RunKind.APPLY, without)).containsExactlyInAnyOrderEntriesOf(installedWithout);
        assertThat(adding.after(RunKind.APPLY, with)).containsExactlyInAnyOrderEntriesOf(installedWith);
    }

    /** Simulated hosts know only the digests of files, so the kubelet's and kube-proxy's settings follow the plan. */
    private static final class Cluster {
        private final StepHarness harness;
        private final Map<String, JsonNode> ofKubeadm = new TreeMap<>();
        private final Map<String, Map<String, String>> dropIns = new TreeMap<>();

        Cluster(Path folder) {
            harness = new StepHarness(folder);
        }

        Map<String, Object> after(RunKind kind, KubeOneCluster manifest) {
            var plan = harness.plan(kind, manifest, ALL);
            harness.runAll(manifest, plan);
            plan.steps().forEach(step -> follow(step, manifest));
            var facts = harness.facts(RunKind.APPLY, manifest, ALL);
            var settings = new TreeMap<String, Object>();
            facts.hosts().forEach(host -> {
                host.files().forEach((path, digest) -> settings.put(host.host() + path, digest));
                settings.put(
                        host.host() + " checks",
                        host.checks().stream()
                                .filter(fact -> fact.toString().contains("files."))
                                .toList());
            });
            facts.api()
                    .nodes()
                    .forEach(node ->
                            settings.put(node.name(), List.of(node.labels(), node.annotations(), node.taints())));
            settings.put("components", facts.api().components());
            settings.putAll(facts.api().applied());
            dropIns.forEach((host, files) -> settings.put("kubelet of " + host, kubelet(files)));
            settings.put("kube-proxy's configuration", proxy());
            return settings;
        }

        private void follow(PlannedStep step, KubeOneCluster manifest) {
            var inputs = step.inputs();
            switch (step.name()) {
                case "KubeadmInit" ->
                    Stream.of(inputs.get("KUBEADM_CONFIG").split("(?m)^---\n"))
                            .map(Yaml::read)
                            .forEach(document ->
                                    ofKubeadm.put(document.path("kind").asText(), document));
                case "ConfigureKubelet" -> dropIns.put(step.host(), inputs);
                case "ConfigureKubeProxy" -> {
                    var configuration = merged(
                            ofKubeadm.get("KubeProxyConfiguration"), Yaml.tree(KubeProxyDocument.stated(manifest)));
                    Stream.ofNullable(inputs.get("REMOVED"))
                            .flatMap(fields -> Stream.of(fields.split(" ")))
                            .map(JsonPointer::compile)
                            .forEach(field -> ((ObjectNode) configuration.at(field.head()))
                                    .remove(field.last().getMatchingProperty()));
                    ofKubeadm.put("KubeProxyConfiguration", configuration);
                }
                default -> {}
            }
        }

        /** An empty section has no effect, and no mode means iptables. */
        private JsonNode proxy() {
            ObjectNode configuration = ofKubeadm.get("KubeProxyConfiguration").deepCopy();
            configuration.putIfAbsent("mode", TextNode.valueOf("iptables"));
            return configuration.removeIf(value -> value.isObject() && value.isEmpty());
        }

        private JsonNode kubelet(Map<String, String> inputs) {
            return Stream.of(
                            KubeletSettings.defaults(
                                    List.of(inputs.get("DNS").split(" ")), inputs.containsKey("OWN_EVICTION")),
                            inputs.get("KUBELET_SETTINGS"))
                    .map(Yaml::read)
                    .reduce(ofKubeadm.get("KubeletConfiguration"), Cluster::merged);
        }

        /** A JSON merge patch, as the kubelet applies its drop-ins. */
        private static JsonNode merged(JsonNode base, JsonNode patch) {
            if (!patch.isObject()) {
                return patch;
            }
            var result = base instanceof ObjectNode fields ? fields.deepCopy() : JsonNodeFactory.instance.objectNode();
            patch.properties()
                    .forEach(
                            field -> result.set(field.getKey(), merged(result.path(field.getKey()), field.getValue())));
            return result.removeNulls();
        }
    }
}
