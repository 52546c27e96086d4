package dev.kubeone.model.manifest;

import static dev.kubeone.model.fields.NumberCheck.COUNT;
import static dev.kubeone.model.fields.TextCheck.ANNOTATION;
import static dev.kubeone.model.fields.TextCheck.ANY_CIDR;
import static dev.kubeone.model.fields.TextCheck.CLUSTER_NAME;
import static dev.kubeone.model.fields.TextCheck.DOMAIN;
import static dev.kubeone.model.fields.TextCheck.IP_ADDRESS;
import static dev.kubeone.model.fields.TextCheck.KIND;
import static dev.kubeone.model.fields.TextCheck.LABEL_NAME;
import static dev.kubeone.model.fields.TextCheck.LABEL_VALUE;
import static dev.kubeone.model.fields.TextCheck.METADATA_KEY;
import static dev.kubeone.model.fields.TextCheck.NAMESPACE;
import static dev.kubeone.model.fields.TextCheck.SSH_KEY;

import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.Field;
import dev.kubeone.model.fields.Field.Form;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A set of workers that a controller provisions and replaces. Corresponds to one MachineDeployment.
 *
 * @param name Name of the worker set and its MachineDeployment.
 * @param replicas Number of machines.
 * @param providerSpec Machine provisioning settings.
 * @param clusterAPI Provision the machines with Cluster API instead of machine-controller.
 */
@Block("worker set")
public record DynamicWorker(
        @Field(is = CLUSTER_NAME, required = true, like = "demo-pool1")
        String name,

        @Field(in = COUNT, required = true, like = "3") @Nullable
        Integer replicas,

        ProviderSpec providerSpec,
        @Nullable ClusterApi clusterAPI) {

    /** Returns whether machine-controller provisions the machines. */
    public boolean ofMachineController() {
        return clusterAPI == null;
    }

    /**
     * The settings of a {@code cluster.x-k8s.io} MachineDeployment other than replicas and version.
     *
     * @param clusterName Name of the Cluster object.
     * @param namespace Namespace of the MachineDeployment and its templates.
     * @param annotations Annotations of the MachineDeployment.
     * @param bootstrapConfigRef Reference to the bootstrap configuration template.
     * @param infrastructureRef Reference to the infrastructure machine template.
     */
    @Block("Cluster API MachineDeployment")
    public record ClusterApi(
            @Field(is = CLUSTER_NAME, shown = "the cluster name", like = "demo")
            String clusterName,

            @Field(is = NAMESPACE, or = "default") String namespace,

            @Field(keys = METADATA_KEY, is = ANNOTATION, like = "{example.com/owner: team-a}")
            Map<String, String> annotations,

            @Field(required = true) BootstrapTemplate bootstrapConfigRef,
            @Field(required = true) InfrastructureTemplate infrastructureRef) {
        public ClusterApi {
            annotations = Sorted.copyOf(annotations);
        }
    }

    /** A reference to a machine template. */
    public interface Template {
        String apiGroup();

        String kind();

        String name();
    }

    /**
     * @param apiGroup API group of the template.
     * @param kind Kind of the template.
     * @param name Name of the template.
     */
    @Block("template")
    public record BootstrapTemplate(
            @Field(is = DOMAIN, or = "bootstrap.cluster.x-k8s.io")
            String apiGroup,

            @Field(is = KIND, required = true, like = "KubeadmConfigTemplate")
            String kind,

            @Field(is = CLUSTER_NAME, required = true, like = "workers")
            String name)
            implements Template {}

    /**
     * @param apiGroup API group of the template.
     * @param kind Kind of the template.
     * @param name Name of the template.
     */
    @Block("template")
    public record InfrastructureTemplate(
            @Field(is = DOMAIN, or = "infrastructure.cluster.x-k8s.io")
            String apiGroup,

            @Field(is = KIND, required = true, like = "HetznerMachineTemplate")
            String kind,

            @Field(is = CLUSTER_NAME, required = true, like = "workers")
            String name)
            implements Template {}

    /**
     * Machine provisioning settings.
     *
     * @param cloudProviderSpec Provider-specific machine settings.
     * @param annotations Annotations of the MachineDeployment.
     * @param nodeAnnotations Annotations of the nodes.
     * @param machineObjectAnnotations Annotations of the Machine objects.
     * @param labels Labels of the nodes.
     * @param taints Taints of the nodes.
     * @param sshPublicKeys SSH public keys that are authorized to log in.
     * @param operatingSystem Operating system of the machines, as named by machine-controller.
     * @param operatingSystemSpec Operating system settings in machine-controller's format.
     * @param network Static network configuration instead of DHCP. If set, machines are replaced one at a time.
     * @param overwriteCloudConfig Reference to a configuration that replaces the generated cloud config.
     */
    @Block("machine settings")
    public record ProviderSpec(
            @Field(like = "{instanceType: t3.medium, diskSize: 50}")
            Map<String, Object> cloudProviderSpec,

            @Field(keys = METADATA_KEY, is = ANNOTATION, like = "{example.com/owner: team-a}")
            Map<String, String> annotations,

            @Field(keys = METADATA_KEY, is = ANNOTATION, like = "{example.com/owner: team-a}")
            Map<String, String> nodeAnnotations,

            @Field(keys = METADATA_KEY, is = ANNOTATION, like = "{example.com/owner: team-a}")
            Map<String, String> machineObjectAnnotations,

            @Field(keys = METADATA_KEY, is = LABEL_VALUE, like = "{example.com/pool: a}")
            Map<String, String> labels,

            @Field(like = "[{key: example.com/dedicated, value: database, effect: NoSchedule}]")
            List<Taint> taints,

            @Field(
                    is = SSH_KEY,
                    like = "[ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIBWP4NNXKq4jN0ulZHGiCFGNAXEIqmvvFgKDpJVPhWiH ops]")
            List<String> sshPublicKeys,

            @Field(is = LABEL_NAME, like = "ubuntu") String operatingSystem,
            @Field(like = "{distUpgradeOnBoot: false}") Map<String, Object> operatingSystemSpec,
            @Nullable Network network,

            @Field(as = Form.SECRET, like = "file:/etc/kubeone/cloud-init.yaml")
            String overwriteCloudConfig) {
        public ProviderSpec {
            cloudProviderSpec = FreeForm.copyOf(cloudProviderSpec);
            annotations = Sorted.copyOf(annotations);
            nodeAnnotations = Sorted.copyOf(nodeAnnotations);
            machineObjectAnnotations = Sorted.copyOf(machineObjectAnnotations);
            labels = Sorted.copyOf(labels);
            taints = List.copyOf(taints);
            sshPublicKeys = List.copyOf(sshPublicKeys);
            operatingSystemSpec = FreeForm.copyOf(operatingSystemSpec);
        }
    }

    /**
     * The static network configuration of a machine.
     *
     * @param cidr IP address of the machine in CIDR notation.
     * @param gateway IP address of the gateway.
     * @param dns DNS settings of the machine.
     * @param ipFamily IP family of the machine.
     */
    @Block("static network")
    public record Network(
            @Field(is = ANY_CIDR, like = "192.0.2.20/24") String cidr,
            @Field(is = IP_ADDRESS, like = "192.0.2.1") String gateway,
            Dns dns,

            @Field(
                    oneOf = {"IPv4", "IPv6", "IPv4+IPv6", "IPv6+IPv4"},
                    like = "IPv4")
            String ipFamily) {}

    /**
     * The DNS servers of a machine.
     *
     * @param servers IP addresses of the DNS servers.
     */
    @Block("name servers")
    public record Dns(
            @Field(is = IP_ADDRESS, like = "[192.0.2.53]") List<String> servers) {
        public Dns {
            servers = List.copyOf(servers);
        }
    }
}
