package dev.kubeone.steps.addons.objects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.steps.Example;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Every field of {@code clusterNetwork.cni.cilium} affects the rendered objects. */
class CiliumTest {
    private static final String API_HOST = "KUBERNETES_SERVICE_HOST";

    private static List<KubeObject> objects(String network) {
        var manifest = ManifestReader.of("""
                        apiVersion: kubeone.k8c.io/v1beta2
                        kind: KubeOneCluster
                        name: demo
                        versions: {kubernetes: 1.34.4}
                        cloudProvider: {none: {}}
                        apiEndpoint: {host: api.example.com, port: 6443}
                        clusterNetwork: {%s}
                        features: {nodeLocalDNS: {deploy: false}}
                        controlPlane: {hosts: [{publicAddress: 192.0.2.11, ipv6Addresses: [fd00::11]}, {publicAddress: 192.0.2.12, ipv6Addresses: [fd00::12]}]}
                        """.formatted(network)).read().manifest();
        return Example.COMPONENTS.of(manifest, FileBundle.EMPTY).stream()
                .filter(set -> set.name().contains("cilium"))
                .flatMap(set -> set.objects().stream())
                .toList();
    }

    private static List<KubeObject> replacing(String more) {
        return objects(
                "kubeProxy: {skipInstallation: true}, cni: {cilium: {kubeProxyReplacement: strict" + more + "}}");
    }

    private static KubeObject object(List<KubeObject> objects, String key) {
        return objects.stream()
                .filter(each -> each.key().equals(key))
                .findFirst()
                .orElseThrow();
    }

    private static String setting(List<KubeObject> objects, String name) {
        return object(objects, "kube-system/ConfigMap/cilium-config")
                .tree()
                .path("data")
                .path(name)
                .asText();
    }

    private static List<String> keys(List<KubeObject> objects) {
        return objects.stream().map(KubeObject::key).toList();
    }

    @Test
    void usesApiServiceAlongsideKubeProxy() {
        var objects = objects("podSubnet: 10.1.0.0/16, nodeCIDRMaskSizeIPv4: 25, cni: {cilium: {}}");

        assertThat(setting(objects, "kube-proxy-replacement")).isEqualTo("false");
        assertThat(setting(objects, "cluster-pool-ipv4-cidr")).isEqualTo("10.1.0.0/16");
        assertThat(setting(objects, "cluster-pool-ipv4-mask-size")).isEqualTo("25");
        assertThat(objects).noneMatch(object -> object.json().contains(API_HOST));
        assertThat(keys(objects)).noneMatch(key -> key.contains("hubble") || key.contains("dns"));
        assertThat(object(objects, "kube-system/Deployment/cilium-operator")
                        .tree()
                        .at("/spec/replicas")
                        .asInt())
                .isEqualTo(2);
    }

    @Test
    void usesEndpointWhenReplacingKubeProxy() {
        var objects = replacing("");

        assertThat(setting(objects, "kube-proxy-replacement")).isEqualTo("true");
        for (var program : List.of("DaemonSet/cilium", "DaemonSet/cilium-envoy", "Deployment/cilium-operator")) {
            assertThat(object(objects, "kube-system/" + program).json())
                    .contains("{\"name\":\"" + API_HOST + "\",\"value\":\"api.example.com\"}")
                    .contains("{\"name\":\"KUBERNETES_SERVICE_PORT\",\"value\":\"6443\"}");
        }
    }

    @Test
    void bothFamiliesHaveAddresses() {
        var objects = objects("ipFamily: IPv4+IPv6, podSubnetIPv6: fd01::/48, cni: {cilium: {}}");

        assertThat(setting(objects, "enable-ipv4")).isEqualTo("true");
        assertThat(setting(objects, "enable-ipv6")).isEqualTo("true");
        assertThat(setting(objects, "cluster-pool-ipv6-cidr")).isEqualTo("fd01::/48");
    }

    @Test
    void announcementsGatewaysAndRedirectsAreServedWhereTheyAreWanted() {
        var objects =
                replacing(", enableL2Announcements: true, enableGatewayAPI: true, enableLocalRedirectPolicy: true");

        for (var setting : List.of("enable-l2-announcements", "enable-gateway-api", "enable-local-redirect-policy")) {
            assertThat(setting(objects, setting)).as(setting).isEqualTo("true");
            assertThat(setting(replacing(""), setting)).as(setting).isEqualTo("false");
        }
        assertThat(object(objects, "/ClusterRole/cilium").json()).contains("coordination.k8s.io");
        assertThat(object(objects, "/ClusterRole/cilium-operator").json()).contains("gateway.networking.k8s.io");
        assertThat(keys(objects))
                .contains("kube-system/CiliumLocalRedirectPolicy/nodelocaldns", "kube-system/Role/cilium-config-agent");
    }

    /** A Job generates the keys, so the worker never sees them. Its name changes only when the Job does. */
    @Test
    void generatesHubbleCertificatesInCluster() {
        var objects = replacing(", enableHubble: true");

        assertThat(setting(objects, "hubble-listen-address")).isEqualTo(":4244");
        assertThat(keys(objects))
                .contains("kube-system/CronJob/hubble-generate-certs", "kube-system/Deployment/hubble-relay")
                .anyMatch(key -> key.matches("kube-system/Job/hubble-generate-certs-[0-9a-f]{10}"))
                .noneMatch(key -> key.contains("/Secret/"))
                .isEqualTo(keys(replacing(", enableHubble: true")));
    }
}
