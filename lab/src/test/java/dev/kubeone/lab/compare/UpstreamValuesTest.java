package dev.kubeone.lab.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Permissions and settings that the upstream binaries need, checked without upstream's files. */
class UpstreamValuesTest {
    private static final String NODE_TAGS = "addons: {addons: [{name: ccm-gcp, params: {NODE_TAGS: 'one, two'}}]}";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            canal | canal | '' | kubevirt.io | virtualmachineinstancemigrations | get list watch
            canal | calico-kube-controllers | '' | kubevirt.io | virtualmachines virtualmachineinstances | get list watch
            canal | calico-kube-controllers | '' | apps | daemonsets deployments | get list watch
            canal | calico-kube-controllers | '' | apiextensions.k8s.io | customresourcedefinitions | get list watch
            operating-system-manager | operating-system-manager | default | discovery.k8s.io | endpointslices | get list watch
            machine-controller | machine-controller-webhook | '' | '' | secrets configmaps | get
            csi-hetzner | hcloud-csi-controller | '' | '' | persistentvolumeclaims | patch
            csi-nutanix | nutanix-csi-controller | '' | snapshot.storage.k8s.io | volumesnapshots/status | update
            csi-nutanix | nutanix-csi-controller | kube-system | '' | configmaps secrets | create update
            csi-nutanix | nutanix-csi-controller | '' | coordination.k8s.io | leases | get create update patch delete
            """)
    void serviceAccountsHaveThePermissionsThatTheirBinariesUse(
            String component, String account, String namespace, String group, String resources, String verbs) {
        var rendered = Rendered.of(component);

        for (var resource : resources.split(" ", -1)) {
            assertThat(verbs.split(" ", -1))
                    .as(resource)
                    .allMatch(verb -> rendered.allows(account, new Permission(namespace, group, resource, "", verb)));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            csi-aws-ebs | csi-attacher | --kube-api-qps | 20
            csi-aws-ebs | csi-resizer | --extra-modify-metadata | true
            csi-aws-ebs | liveness-probe | --probe-timeout | 60s
            csi-aws-ebs | csi-snapshotter | --feature-gates | CSIVolumeGroupSnapshot=false
            csi-external-snapshotter | snapshot-controller | --feature-gates | CSIVolumeGroupSnapshot=false
            csi-vsphere | csi-resizer | --feature-gates | RecoverVolumeExpansionFailure=false
            csi-azuredisk | csi-provisioner | --kube-api-qps | 50
            csi-azurefile | csi-provisioner | --kube-api-qps | 50
            csi-gcp-compute-persistent | gce-pd-driver | --supports-dynamic-iops-provisioning | hyperdisk-balanced,hyperdisk-extreme
            """)
    void storageControllersHaveUpstreamsFlags(String component, String container, String flag, String value) {
        assertThat(Rendered.of(component).container(container).flags()).containsEntry(flag, List.of(value));
    }

    @Test
    void azcopyHasAMemoryLimitAndCiliumBacksOff() {
        assertThat(Rendered.of("csi-azurefile").container("azurefile").variables())
                .containsEntry("AZCOPY_BUFFER_GB", "1");
        assertThat(Rendered.of("cilium").container("cilium-agent").variables())
                .containsEntry("KUBE_CLIENT_BACKOFF_DURATION", "120")
                .containsKey("K8S_NODE_NAME");
    }

    @Test
    void canalConfiguresBothFamiliesInADualStackCluster() throws JsonProcessingException {
        var canal = Rendered.of("canal", """
                clusterNetwork: {ipFamily: IPv4+IPv6, podSubnetIPv6: 'fd07::/48'}
                controlPlane: {hosts: [{publicAddress: 192.0.2.11, ipv6Addresses: ['2001:db8::11']}]}
                """);

        assertThat(canalConfig(canal, "cni_network_config").at("/plugins/0/ipam/ranges"))
                .hasToString("[[{\"subnet\":\"usePodCidr\"}],[{\"subnet\":\"usePodCidrIPv6\"}]]");
        var flannel = canalConfig(canal, "net-conf.json");
        assertThat(flannel.path("Network").asText()).isEqualTo("10.244.0.0/16");
        assertThat(flannel.path("EnableIPv6").asBoolean()).isTrue();
        assertThat(flannel.path("IPv6Network").asText()).isEqualTo("fd07::/48");
        assertThat(canal.container("calico-node").variables())
                .containsEntry("FELIX_IPV6SUPPORT", "true")
                .containsEntry("IP6", "autodetect")
                .containsEntry("CALICO_IPV6POOL_CIDR", "fd07::/48");
    }

    @Test
    void canalConfiguresOnlyIpv4ByDefault() throws JsonProcessingException {
        var canal = Rendered.of("canal");

        assertThat(canalConfig(canal, "cni_network_config")
                        .at("/plugins/0/ipam/subnet")
                        .asText())
                .isEqualTo("usePodCidr");
        assertThat(canalConfig(canal, "net-conf.json").has("EnableIPv6")).isFalse();
        assertThat(canal.container("calico-node").variables())
                .containsEntry("FELIX_IPV6SUPPORT", "false")
                .doesNotContainKey("IP6");
    }

    /** The host's /etc/ssl/certs links into /etc/pki on the RHEL family, and into /usr/share/ca-certificates on Flatcar. */
    @Test
    void openStacksControllerCanFollowTheLinksOfTheHostsCertificates() {
        var mounts = Rendered.of("ccm-openstack")
                .container("openstack-cloud-controller-manager")
                .mounts();

        assertThat(List.of("/etc/ssl/certs", "/etc/pki", "/usr/share/ca-certificates"))
                .allSatisfy(path -> assertThat(mounts).containsEntry(path, new Container.Mount(path, "", true)));
    }

    /** A default tag that the instances lack would create firewall rules that match no node. */
    @Test
    void googlesControllerIsMultizoneAndDerivesNodeTagsByDefault() {
        assertThat(gceConfig("{}")).contains("multizone = true").noneMatch(line -> line.startsWith("node-tags"));
    }

    @Test
    void googlesControllerTakesNodeTagsFromAParameter() {
        assertThat(gceConfig(NODE_TAGS)).contains("node-tags = \"one\"", "node-tags = \"two\"");
    }

    @Test
    void nodeTagsAreRejectedWhereCloudConfigWouldOverrideThem() {
        assertThatThrownBy(() -> Rendered.of("ccm-gcp", NODE_TAGS + "\ncloudProvider: {cloudConfig: '[global]'}"))
                .hasMessageContaining("set node-tags in cloudConfig instead");
    }

    private static List<String> gceConfig(String fields) {
        return Rendered.of("ccm-gcp", fields)
                .object("ConfigMap/gce-cloud-config")
                .at("/data/cloud-config")
                .asText()
                .lines()
                .toList();
    }

    private static JsonNode canalConfig(Rendered canal, String key) throws JsonProcessingException {
        var text = canal.object("ConfigMap/canal-config").path("data").path(key).asText();
        return new JsonMapper().readTree(text.replace("__CNI_MTU__", "1450"));
    }
}
