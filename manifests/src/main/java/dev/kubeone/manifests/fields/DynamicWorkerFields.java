package dev.kubeone.manifests.fields;

import static dev.kubeone.manifests.fields.Kinds.map;
import static dev.kubeone.manifests.fields.Kinds.number;
import static dev.kubeone.manifests.fields.Kinds.secret;
import static dev.kubeone.manifests.fields.Kinds.text;
import static dev.kubeone.manifests.fields.Kinds.texts;

import dev.kubeone.manifests.rules.NumberCheck;
import dev.kubeone.manifests.rules.TextCheck;
import dev.kubeone.manifests.schema.Field;
import dev.kubeone.manifests.schema.ListOf;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.manifests.schema.Values;
import dev.kubeone.model.manifest.DynamicWorker;
import dev.kubeone.model.manifest.Taint;
import java.util.List;
import java.util.Map;

/** Fields of {@link DynamicWorker}. */
final class DynamicWorkerFields {

    static final Field<List<String>> SERVERS = texts(
                    "servers", TextCheck.IP_ADDRESS, "IP addresses of the DNS servers.")
            .like("[192.0.2.53]");
    static final Field<DynamicWorker.Dns> DNS = Field.of(
            "dns",
            Kinds.shape("name servers", v -> new DynamicWorker.Dns(v.get(SERVERS)), SERVERS),
            "DNS settings of the machine.");
    static final Field<String> CIDR = text("cidr", TextCheck.ANY_CIDR, "IP address of the machine in CIDR notation.")
            .like("192.0.2.20/24");
    static final Field<String> GATEWAY =
            text("gateway", TextCheck.IP_ADDRESS, "IP address of the gateway.").like("192.0.2.1");
    static final Field<String> FAMILY = Field.of("ipFamily", NetworkFields.FAMILIES, "IP family of the machine.")
            .like("IPv4");
    static final Field<DynamicWorker.Network> NETWORK = Field.of(
                    "network",
                    Kinds.shape(
                            "static network",
                            v -> new DynamicWorker.Network(v.get(CIDR), v.get(GATEWAY), v.get(DNS), v.get(FAMILY)),
                            CIDR,
                            GATEWAY,
                            DNS,
                            FAMILY),
                    "Static network configuration instead of DHCP. If set, machines are replaced one at a time.")
            .orNull();

    static final Field<Map<String, Object>> CLOUD_PROVIDER_SPEC = Field.of(
                    "cloudProviderSpec", Kinds.FREE, "Provider-specific machine settings.")
            .like("{instanceType: t3.medium, diskSize: 50}");
    static final Field<Map<String, String>> ANNOTATIONS =
            annotations("annotations", "Annotations of the MachineDeployment.");
    static final Field<Map<String, String>> NODE_ANNOTATIONS =
            annotations("nodeAnnotations", "Annotations of the nodes.");
    static final Field<Map<String, String>> MACHINE_OBJECT_ANNOTATIONS =
            annotations("machineObjectAnnotations", "Annotations of the Machine objects.");
    static final Field<Map<String, String>> LABELS = map(
                    "labels", TextCheck.METADATA_KEY, TextCheck.LABEL_VALUE, "Labels of the nodes.")
            .like("{example.com/pool: a}");
    static final Field<List<Taint>> TAINTS = Field.of("taints", new ListOf<>(TaintFields.SHAPE), "Taints of the nodes.")
            .like("[{key: example.com/dedicated, value: database, effect: NoSchedule}]");
    static final Field<List<String>> SSH_PUBLIC_KEYS = texts(
                    "sshPublicKeys", TextCheck.SSH_KEY, "SSH public keys that are authorized to log in.")
            .like("[ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIBWP4NNXKq4jN0ulZHGiCFGNAXEIqmvvFgKDpJVPhWiH ops]");
    static final Field<String> OPERATING_SYSTEM = text(
                    "operatingSystem",
                    TextCheck.LABEL_NAME,
                    "Operating system of the machines, as named by machine-controller.")
            .like("ubuntu");
    static final Field<Map<String, Object>> OPERATING_SYSTEM_SPEC = Field.of(
                    "operatingSystemSpec", Kinds.FREE, "Operating system settings in machine-controller's format.")
            .like("{distUpgradeOnBoot: false}");
    static final Field<String> OVERWRITE_CLOUD_CONFIG = secret(
                    "overwriteCloudConfig", "Reference to a configuration that replaces the generated cloud config.")
            .like("file:/etc/kubeone/cloud-init.yaml");
    static final Field<DynamicWorker.ProviderSpec> PROVIDER_SPEC = Field.of(
            "providerSpec",
            Kinds.shape(
                    "machine settings",
                    DynamicWorkerFields::providerSpec,
                    CLOUD_PROVIDER_SPEC,
                    ANNOTATIONS,
                    NODE_ANNOTATIONS,
                    MACHINE_OBJECT_ANNOTATIONS,
                    LABELS,
                    TAINTS,
                    SSH_PUBLIC_KEYS,
                    OPERATING_SYSTEM,
                    OPERATING_SYSTEM_SPEC,
                    NETWORK,
                    OVERWRITE_CLOUD_CONFIG),
            "Machine provisioning settings.");

    static final Field<DynamicWorker.Template> BOOTSTRAP = template(
            "bootstrapConfigRef",
            "bootstrap.cluster.x-k8s.io",
            "KubeadmConfigTemplate",
            "Reference to the bootstrap configuration template.");
    static final Field<DynamicWorker.Template> INFRASTRUCTURE = template(
            "infrastructureRef",
            "infrastructure.cluster.x-k8s.io",
            "HetznerMachineTemplate",
            "Reference to the infrastructure machine template.");
    static final Field<String> CLUSTER_NAME = text("clusterName", TextCheck.CLUSTER_NAME, "Name of the Cluster object.")
            .orDerived("the cluster name")
            .like("demo");
    static final Field<String> NAMESPACE = text(
                    "namespace", TextCheck.NAMESPACE, "Namespace of the MachineDeployment and its templates.")
            .or("default");
    static final Field<DynamicWorker.ClusterApi> CLUSTER_API = Field.of(
                    "clusterAPI",
                    Kinds.shape(
                            "Cluster API MachineDeployment",
                            v -> new DynamicWorker.ClusterApi(
                                    v.get(CLUSTER_NAME),
                                    v.get(NAMESPACE),
                                    v.get(ANNOTATIONS),
                                    v.get(BOOTSTRAP),
                                    v.get(INFRASTRUCTURE)),
                            CLUSTER_NAME,
                            NAMESPACE,
                            ANNOTATIONS,
                            BOOTSTRAP,
                            INFRASTRUCTURE),
                    "Provision the machines with Cluster API instead of machine-controller.")
            .orNull();

    static final Field<String> NAME = text(
                    "name", TextCheck.CLUSTER_NAME, "Name of the worker set and its MachineDeployment.")
            .must()
            .like("demo-pool1");
    static final Field<Integer> REPLICAS = number("replicas", NumberCheck.COUNT, "Number of machines.")
            .orNull()
            .must()
            .like("3");
    static final Shape<DynamicWorker> SHAPE = Kinds.shape(
            "worker set",
            v -> new DynamicWorker(v.get(NAME), v.get(REPLICAS), v.get(PROVIDER_SPEC), v.get(CLUSTER_API)),
            NAME,
            REPLICAS,
            PROVIDER_SPEC,
            CLUSTER_API);

    /** A reference to a template whose kind is defined by a Cluster API provider. */
    private static Field<DynamicWorker.Template> template(String name, String group, String kind, String meaning) {
        var apiGroup =
                text("apiGroup", TextCheck.DOMAIN, "API group of the template.").or(group);
        var itsKind =
                text("kind", TextCheck.KIND, "Kind of the template.").must().like(kind);
        var itsName = text("name", TextCheck.CLUSTER_NAME, "Name of the template.")
                .must()
                .like("workers");
        return Field.of(
                        name,
                        Kinds.shape(
                                "template",
                                v -> new DynamicWorker.Template(v.get(apiGroup), v.get(itsKind), v.get(itsName)),
                                apiGroup,
                                itsKind,
                                itsName),
                        meaning)
                .must();
    }

    private static DynamicWorker.ProviderSpec providerSpec(Values v) {
        return new DynamicWorker.ProviderSpec(
                v.get(CLOUD_PROVIDER_SPEC),
                v.get(ANNOTATIONS),
                v.get(NODE_ANNOTATIONS),
                v.get(MACHINE_OBJECT_ANNOTATIONS),
                v.get(LABELS),
                v.get(TAINTS),
                v.get(SSH_PUBLIC_KEYS),
                v.get(OPERATING_SYSTEM),
                v.get(OPERATING_SYSTEM_SPEC),
                v.get(NETWORK),
                v.get(OVERWRITE_CLOUD_CONFIG));
    }

    private static Field<Map<String, String>> annotations(String name, String meaning) {
        return map(name, TextCheck.METADATA_KEY, TextCheck.ANNOTATION, meaning).like("{example.com/owner: team-a}");
    }

    private DynamicWorkerFields() {}
}
