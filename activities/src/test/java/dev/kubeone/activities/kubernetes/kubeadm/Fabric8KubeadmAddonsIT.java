package dev.kubeone.activities.kubernetes.kubeadm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.activities.kubernetes.LoopbackApiServer;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.steps.render.Yaml;
import dev.kubeone.testing.NeedsLab;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests kubeadm's addons in a cluster, including changes by users. */
@NeedsLab
class Fabric8KubeadmAddonsIT {
    private static final Map<String, Object> WANTED =
            Map.of("mode", "ipvs", "ipvs", Map.of("scheduler", "lc", "tcpTimeout", "1m"));

    private static final String DEPLOYED = """
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: kube-proxy, namespace: kube-system}
            data:
              kubeconfig.conf: kept
              config.conf: |
                apiVersion: kubeproxy.config.k8s.io/v1alpha1
                kind: KubeProxyConfiguration
                metricsBindAddress: 0.0.0.0:10249
                mode: ""
                ipvs:
                  scheduler: ""
                  strictARP: true
                  tcpTimeout: 1m0s
            ---
            apiVersion: apps/v1
            kind: DaemonSet
            metadata: {name: kube-proxy, namespace: kube-system}
            spec:
              selector: {matchLabels: {k8s-app: kube-proxy}}
              template:
                metadata: {labels: {k8s-app: kube-proxy}}
                spec: {containers: [{name: kube-proxy, image: kube-proxy}]}
            """;

    /** The Service as "kubectl expose" creates it, with an arbitrary address. */
    private static final String MADE_ANEW = """
            apiVersion: v1
            kind: Service
            metadata: {name: kube-dns, namespace: kube-system}
            spec:
              clusterIP: 10.96.77.7
              selector: {k8s-app: kube-dns}
              ports: [{name: dns, port: 53, protocol: UDP}]
            """;

    private static final String TOLD = """
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: kubelet-config, namespace: kube-system}
            data:
              kubelet: |
                apiVersion: kubelet.config.k8s.io/v1beta1
                kind: KubeletConfiguration
                clusterDNS:
                - 10.96.0.10
            """;

    private static final String FELIX = """
            ---
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: felixconfigurations.crd.projectcalico.org}
            spec:
              group: crd.projectcalico.org
              names: {kind: FelixConfiguration, plural: felixconfigurations}
              scope: Cluster
              versions:
                - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
            """;

    @TempDir
    private static Path folder;

    private static LoopbackApiServer server;
    private static KubernetesClient client;

    @BeforeAll
    static void start() throws Exception {
        server = new LoopbackApiServer("v" + LoopbackApiServer.RELEASE, folder);
        client = server.client();
        // The API server creates the Service shortly after it becomes ready.
        Awaitility.await("the Service of the API")
                .atMost(Duration.ofMinutes(1))
                .until(() -> client.services()
                                .inNamespace("default")
                                .withName("kubernetes")
                                .get()
                        != null);
    }

    @AfterAll
    static void stop() throws Exception {
        client.close();
        server.close();
    }

    @Test
    void podsMustFindDnsWhereTheyWereToldThatItIs() {
        assertThat(DnsService.differences(client)).containsExactly(Difference.missing("kube-dns"));

        create(MADE_ANEW);
        var ports = Difference.of("kube-dns.ports", "53/UDP", "53/TCP, 53/UDP");
        assertThat(DnsService.differences(client))
                .as("nobody was told another address")
                .containsExactly(ports);

        create(TOLD);
        assertThat(DnsService.differences(client))
                .containsExactly(Difference.of("kube-dns.clusterIP", "10.96.77.7", "10.96.0.10"), ports);

        client.services().inNamespace("kube-system").withName("kube-dns").edit(service -> {
            service.getSpec().setSelector(Map.of("app", "own-dns"));
            return service;
        });
        assertThat(DnsService.differences(client)).as("a DNS of somebody's own").isEmpty();
    }

    private static void create(String objects) {
        client.load(new ByteArrayInputStream(objects.getBytes(StandardCharsets.UTF_8)))
                .create();
    }

    /** Fields from the manifest are merged into the kube-proxy configuration, and user-set fields are preserved. */
    @Test
    void whatTheManifestNamesIsBroughtAndTheRestStays() {
        var settings = new KubeProxySettings(client);
        assertThat(settings.differences(WANTED))
                .as("somebody else does its work")
                .isEmpty();
        assertThat(settings.bring(WANTED, List.of())).isFalse();

        create(DEPLOYED);
        assertThat(settings.differences(Map.of("mode", "iptables"))).isEmpty();
        assertThat(settings.differences(WANTED))
                .containsExactlyInAnyOrder(
                        Difference.of("kube-proxy's ipvs.scheduler", Difference.ABSENT, "lc"),
                        Difference.of("kube-proxy's mode", Difference.ABSENT, "ipvs"));

        assertThat(settings.bring(WANTED, List.of())).isTrue();
        assertThat(configuration(client))
                .contains("mode: ipvs", "scheduler: lc", "strictARP: true", "metricsBindAddress: 0.0.0.0:10249");
        var started = generation(client);
        assertThat(settings.bring(WANTED, List.of())).isFalse();
        assertThat(generation(client)).as("no pod is replaced twice").isEqualTo(started);

        var removed = List.of("/mode", "/ipvs/scheduler", "/conntrack/min");
        assertThat(settings.bring(Map.of(), removed)).isTrue();
        assertThat(configuration(client)).contains("strictARP: true").doesNotContain("mode:", "scheduler:");
        assertThat(generation(client)).isEqualTo(started + 1);
        assertThat(settings.bring(Map.of(), removed)).isFalse();

        client.apps()
                .daemonSets()
                .inNamespace("kube-system")
                .withName("kube-proxy")
                .patch("""
                {"spec": {"template": {"spec": {"containers": [{"name": "kube-proxy", "env": [
                  {"name": "https_proxy", "value": "http://ops:marker@proxy"}, {"name": "NODE_NAME", "value": "a"}]}]}}}}
                """);
        assertThat(settings.differences(Map.of()))
                .containsExactly(Difference.because("kube-proxy has the variable https_proxy"));
        assertThat(settings.bring(Map.of(), List.of())).isTrue();
        assertThat(client.apps()
                        .daemonSets()
                        .inNamespace("kube-system")
                        .withName("kube-proxy")
                        .get()
                        .toString())
                .contains("NODE_NAME")
                .doesNotContain("marker");
    }

    @Test
    void canalKeepsItsDataPlaneUnlessIpvsNeedsAnother() {
        create(DEPLOYED.substring(DEPLOYED.indexOf("---")).replace("kube-proxy", "canal") + FELIX);
        var felix = Awaitility.await("the new kind")
                .ignoreExceptions()
                .until(() -> client.resource("""
                ---
                {apiVersion: crd.projectcalico.org/v1, kind: FelixConfiguration, metadata: {name: default}, spec: {nftablesMode: Auto}}
                """).create(), created -> true);
        var plane = new CanalDataPlane(client);

        plane.keep("nftables", "iptables");
        plane.keep("iptables", "nftables");
        assertThat(client.resource(felix).get().toString()).contains("nftablesMode=Enabled");

        plane.keep("nftables", "ipvs");
        assertThat(client.resource(felix).get().toString()).contains("nftablesMode=Disabled");
    }

    @Test
    void onlyTheGivenServerNamesAreRemoved() {
        var map = client.resource(new ConfigMapBuilder()
                .withNewMetadata()
                .withName("kubeadm-config")
                .withNamespace("kube-system")
                .endMetadata()
                .addToData(
                        "ClusterConfiguration", "{apiServer: {certSANs: [192.0.2.1, 192.0.2.11]}, clusterName: '1.10'}")
                .build());
        map.forceConflicts().serverSideApply();

        Fabric8KubeadmAddons.removeServerNames(client, List.of("192.0.2.1"));

        assertThat(Yaml.read(map.get().getData().get("ClusterConfiguration")))
                .isEqualTo(Yaml.read("{apiServer: {certSANs: [192.0.2.11]}, clusterName: '1.10'}"));
        map.delete();
    }

    private static String configuration(KubernetesClient client) {
        return client.configMaps()
                .inNamespace("kube-system")
                .withName("kube-proxy")
                .get()
                .getData()
                .get("config.conf")
                .replace("\"", "");
    }

    private static long generation(KubernetesClient client) {
        return client.apps()
                .daemonSets()
                .inNamespace("kube-system")
                .withName("kube-proxy")
                .get()
                .getMetadata()
                .getGeneration();
    }
}
