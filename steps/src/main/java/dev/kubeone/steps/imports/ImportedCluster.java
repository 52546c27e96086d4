package dev.kubeone.steps.imports;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.model.manifest.ApiEndpoint;
import dev.kubeone.model.manifest.ClusterNetwork;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.OwnedSettings;
import dev.kubeone.steps.render.Yaml;
import dev.kubeone.steps.settings.SettingsReport;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Imports kubeadm's ClusterConfiguration and the configuration of kube-proxy. The components' flags come from their pods. */
record ImportedCluster(KubeOneCluster manifest, SettingsReport report, Additions additions) {
    /** kubeadm's values, and those of Go for unset fields. */
    private static final Pattern PROXY_USUAL = Pattern.compile(
            ".*=(|0s|null)|(.*\\.(burst|qps|flushFrequency|infoBufferSize|verbosity))=0|bindAddress=(0\\.0\\.0\\.0|::)"
                    + "|(bindAddressHardFail|enableProfiling|.*\\.(tcpBeLiberal|masqueradeAll|strictARP|enableDSR|forwardHealthCheckVip))=false");

    void add() {
        var cluster = Yaml.read(report.text("ClusterConfiguration"));
        additions.set("name", cluster.path("clusterName").asText("kubernetes"));
        additions.set(
                "versions.kubernetes",
                cluster.path("kubernetesVersion").asText().replaceFirst("^v", ""));
        endpoint(cluster);
        network(cluster.path("networking"));
        var registry = cluster.path("imageRepository").asText();
        additions.differing("registryConfiguration.overwriteRegistry", registry, "registry.k8s.io");
        additions.differing(
                "features.coreDNS.imageRepository",
                cluster.at("/dns/imageRepository").asText(),
                registry);
        if (report.text("coreDnsReplicas").matches("[1-9][0-9]{0,5}")
                && Integer.parseInt(report.text("coreDnsReplicas"))
                        != manifest.features().coreDNS().replicas()) {
            additions.set("features.coreDNS.replicas", Integer.valueOf(report.text("coreDnsReplicas")));
        }
        additions.differing(
                "controlPlaneComponents.etcd.version",
                cluster.at("/etcd/local/imageTag").asText(),
                "");
        additions.differing(
                "certificateAuthority.certificateValidityPeriod",
                cluster.path("certificateValidityPeriod").asText(),
                "8760h0m0s");
        additions.differing(
                "certificateAuthority.caCertificateValidityPeriod",
                cluster.path("caCertificateValidityPeriod").asText(),
                "87600h0m0s");
        additions.differing(
                "kubeadm.encryptionAlgorithm",
                cluster.path("encryptionAlgorithm").asText(),
                "RSA-2048");
        cluster.path("featureGates")
                .properties()
                .forEach(gate -> additions.set(Additions.path("kubeadm.featureGates", gate.getKey()), gate.getValue()));
        Stream.of(
                        "/etcd/external",
                        "/etcd/local/serverCertSANs",
                        "/etcd/local/peerCertSANs",
                        "/dns/imageTag",
                        "/dns/disabled")
                .filter(field -> !cluster.at(field).isMissingNode())
                .forEach(field -> additions.note("kubeadm: "
                        + field.substring(1).replace('/', '.') + " is not imported: the manifest has no such field"));
        if (report.text("kubelet-flags").contains("--cloud-provider=external")
                && !manifest.cloudProvider().external()) {
            additions.set("cloudProvider.external", true);
        }
        kubeProxy();
    }

    /** A cluster without an endpoint uses the address of its only API server. */
    private void endpoint(JsonNode cluster) {
        var endpoint = cluster.path("controlPlaneEndpoint").asText(ImportedComponents.advertisedAddress(report));
        var parts = Pattern.compile("\\[?(.*?)]?(?::(\\d{1,5}))?").matcher(endpoint);
        if (!parts.matches()) {
            throw new IllegalArgumentException("invalid endpoint");
        }
        additions.set("apiEndpoint.host", parts.group(1));
        var port = parts.group(2) == null ? ApiEndpoint.API_SERVER_PORT : Integer.parseInt(parts.group(2));
        if (port != manifest.apiEndpoint().port()) {
            additions.set("apiEndpoint.port", port);
        }
        cluster.at("/apiServer/certSANs")
                .valueStream()
                .map(JsonNode::asText)
                .filter(name -> !name.equals(parts.group(1))
                        && !name.matches("localhost|127\\.0\\.0\\.1")
                        && !name.equals(manifest.apiEndpoint().virtualIP()))
                .filter(name -> !manifest.apiEndpoint().alternativeNames().contains(name))
                .filter(name -> manifest.controlPlane().hosts().stream()
                        .noneMatch(host -> name.equals(host.publicAddress()) || name.equals(host.privateAddress())))
                .distinct()
                .forEach(name -> additions.append("apiEndpoint.alternativeNames", name));
    }

    private void network(JsonNode networking) {
        var network = manifest.clusterNetwork();
        additions.differing(
                "clusterNetwork.serviceDomainName", networking.path("dnsDomain").asText(), network.serviceDomainName());
        for (var field : List.of("podSubnet", "serviceSubnet")) {
            var subnets = networking.path(field).asText().split(",", -1);
            Stream.of(subnets)
                    .filter(subnet -> !subnet.isEmpty())
                    .forEach(subnet ->
                            additions.set("clusterNetwork." + field + (subnet.contains(":") ? "IPv6" : ""), subnet));
        }
        var families = Stream.of(networking.path("serviceSubnet").asText().split(",", -1))
                .map(subnet -> subnet.contains(":") ? ClusterNetwork.IPV6 : ClusterNetwork.IPV4)
                .collect(Collectors.joining("+"));
        additions.differing("clusterNetwork.ipFamily", families, network.ipFamily());
    }

    private void kubeProxy() {
        var configuration = Yaml.read(report.text("KubeProxyConfiguration"));
        // Those who replace kube-proxy often delete only its DaemonSet.
        if (!configuration.isObject() || report.text("kubeProxy").isBlank()) {
            additions.set("clusterNetwork.kubeProxy.skipInstallation", true);
            return;
        }
        var mode = configuration.path("mode").asText();
        if (!mode.isEmpty()
                && !mode.equals(manifest.clusterNetwork().kubeProxy().mode())) {
            additions.set("clusterNetwork.kubeProxy." + mode, Map.of());
        }
        configuration.properties().forEach(field -> proxyField(field.getKey(), field.getValue(), mode));
    }

    private void proxyField(String path, JsonNode value, String mode) {
        if (value.isObject()) {
            value.properties().forEach(field -> proxyField(path + "." + field.getKey(), field.getValue(), mode));
        } else if (value.isArray()
                ? !value.isEmpty()
                : !PROXY_USUAL.matcher(path + "=" + value.asText()).matches()) {
            if (OwnedSettings.kubeProxy(path).isEmpty()) {
                additions.set("clusterNetwork.kubeProxy.extraConfig." + path, value);
            } else if (path.startsWith("ipvs.") && mode.equals("ipvs")) {
                additions.set("clusterNetwork.kubeProxy." + path, value);
            }
        }
    }
}
