package dev.kubeone.manifests.fields;

import static dev.kubeone.manifests.fields.Kinds.flag;
import static dev.kubeone.manifests.fields.Kinds.map;
import static dev.kubeone.manifests.fields.Kinds.text;

import dev.kubeone.manifests.rules.TextCheck;
import dev.kubeone.manifests.schema.Choice;
import dev.kubeone.manifests.schema.Field;
import dev.kubeone.manifests.schema.ListOf;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.model.manifest.CloudProvider;
import java.util.List;
import java.util.Map;

/** Fields of providers that can provision a control plane, such as {@link CloudProvider.Hetzner}. */
final class ManagedControlPlaneFields {

    static final Field<String> AWS_NAME =
            text("name", TextCheck.ANY, "Name of the load balancer.").like("demo-kubeapi");
    static final Field<Boolean> AWS_INTERNAL = flag("internal", "Give the load balancer no public address.");
    static final Field<List<String>> AWS_GROUPS = Kinds.texts(
                    "securityGroupIDs", TextCheck.ANY, "Security groups of the load balancer.")
            .like("[sg-0123456789abcdef0]");
    static final Field<Map<String, String>> AWS_TAGS = map(
                    "tags", TextCheck.ANY, TextCheck.ANY, "Tags of the load balancer.")
            .like("{team: a}");
    static final Field<CloudProvider.AwsLoadBalancer> AWS_BALANCER = Field.of(
            "loadBalancer",
            Kinds.shape(
                    "AWS load balancer",
                    v -> new CloudProvider.AwsLoadBalancer(
                            v.get(AWS_NAME), v.get(AWS_INTERNAL), v.get(AWS_GROUPS), v.get(AWS_TAGS)),
                    AWS_NAME,
                    AWS_INTERNAL,
                    AWS_GROUPS,
                    AWS_TAGS),
            "The load balancer in front of the control plane.");
    static final Field<CloudProvider.AwsControlPlane> AWS_CONTROL_PLANE = Field.of(
                    "controlPlane",
                    Kinds.shape(
                            "AWS control plane",
                            v -> new CloudProvider.AwsControlPlane(v.get(AWS_BALANCER)),
                            AWS_BALANCER),
                    "Settings for provisioning the machines in `controlPlane.nodeSets`.")
            .orNull();
    static final Field<String> AWS_REGION = text(
                    "region",
                    TextCheck.ANY,
                    "Region in which KubeOne provisions the control plane. Only addon templates read it.")
            .like("eu-central-1");
    static final Shape<CloudProvider.Aws> AWS = Kinds.shape(
            "AWS",
            v -> new CloudProvider.Aws(v.get(AWS_REGION), v.get(AWS_CONTROL_PLANE)),
            AWS_REGION,
            AWS_CONTROL_PLANE);

    static final Field<String> HETZNER_NAME = text("name", TextCheck.ANY, "Name of the load balancer.")
            .orDerived("`<cluster>-kubeapi`")
            .like("demo-kubeapi");
    static final Field<String> HETZNER_TYPE =
            text("type", TextCheck.ANY, "Type of the load balancer.").or("lb11");
    static final Field<String> HETZNER_LOCATION =
            text("location", TextCheck.ANY, "Location of the load balancer.").or("nbg1");
    static final Field<Boolean> HETZNER_PUBLIC = Field.of(
                    "publicIP", Kinds.SWITCH, "Assign a public IP address to the load balancer.")
            .or(true);
    static final Field<Map<String, String>> HETZNER_LABELS = map(
                    "labels", TextCheck.METADATA_KEY, TextCheck.LABEL_VALUE, "Labels of the load balancer.")
            .like("{example.com/team: a}");
    static final Field<CloudProvider.HetznerLoadBalancer> HETZNER_BALANCER = Field.of(
            "loadBalancer",
            Kinds.shape(
                    "Hetzner load balancer",
                    v -> new CloudProvider.HetznerLoadBalancer(
                            v.get(HETZNER_NAME),
                            v.get(HETZNER_TYPE),
                            v.get(HETZNER_LOCATION),
                            v.get(HETZNER_PUBLIC),
                            v.get(HETZNER_LABELS)),
                    HETZNER_NAME,
                    HETZNER_TYPE,
                    HETZNER_LOCATION,
                    HETZNER_PUBLIC,
                    HETZNER_LABELS),
            "The load balancer in front of the control plane.");
    static final Field<CloudProvider.HetznerControlPlane> HETZNER_CONTROL_PLANE = Field.of(
                    "controlPlane",
                    Kinds.shape(
                            "Hetzner control plane",
                            v -> new CloudProvider.HetznerControlPlane(v.get(HETZNER_BALANCER)),
                            HETZNER_BALANCER),
                    "Settings for provisioning the machines in `controlPlane.nodeSets`.")
            .orNull();
    static final Field<String> NETWORK_ID = text("networkID", TextCheck.ANY, "Name or ID of the private network.")
            .like("demo");
    static final Shape<CloudProvider.Hetzner> HETZNER = Kinds.shape(
            "Hetzner",
            v -> new CloudProvider.Hetzner(v.get(NETWORK_ID), v.get(HETZNER_CONTROL_PLANE)),
            NETWORK_ID,
            HETZNER_CONTROL_PLANE);

    static final Field<String> KUBEVIRT_NAME = text("name", TextCheck.LABEL_NAME, "Name of the service.")
            .orDerived("`<cluster>-kubeapi`, with dots replaced by dashes")
            .like("demo-kubeapi");
    static final Field<String> SERVICE_TYPE = Field.of(
                    "serviceType", new Choice(List.of("LoadBalancer", "NodePort", "ClusterIP")), "Type of the service.")
            .like("LoadBalancer");
    static final Field<Map<String, String>> SERVICE_ANNOTATIONS = map(
                    "annotations", TextCheck.METADATA_KEY, TextCheck.ANNOTATION, "Annotations of the service.")
            .like("{example.com/pool: public}");
    static final Field<CloudProvider.KubevirtLoadBalancer> KUBEVIRT_BALANCER = Field.of(
                    "loadBalancer",
                    Kinds.shape(
                            "KubeVirt load balancer",
                            v -> new CloudProvider.KubevirtLoadBalancer(
                                    v.get(KUBEVIRT_NAME), v.get(SERVICE_TYPE), v.get(SERVICE_ANNOTATIONS)),
                            KUBEVIRT_NAME,
                            SERVICE_TYPE,
                            SERVICE_ANNOTATIONS),
                    "The service in front of the control plane.")
            .orNull();
    static final Field<CloudProvider.KubevirtControlPlane> KUBEVIRT_CONTROL_PLANE = Field.of(
                    "controlPlane",
                    Kinds.shape(
                            "KubeVirt control plane",
                            v -> new CloudProvider.KubevirtControlPlane(v.get(KUBEVIRT_BALANCER)),
                            KUBEVIRT_BALANCER),
                    "Settings for provisioning the machines in `controlPlane.nodeSets`.")
            .orNull();
    static final Field<String> INFRA_NAMESPACE = text(
                    "infraNamespace",
                    TextCheck.NAMESPACE,
                    "Namespace of the virtual machines in the infrastructure cluster.")
            .must()
            .like("tenant-a");
    static final Field<Boolean> ZONE_AND_REGION =
            flag("zoneAndRegionEnabled", "Label nodes with the zone and region from the infrastructure cluster.");
    static final Field<Boolean> LOAD_BALANCER_ENABLED =
            flag("loadBalancerEnabled", "Create Services of type LoadBalancer in the infrastructure cluster.");
    static final Field<List<Map<String, Object>>> STORAGE_CLASSES = Field.of(
                    "storageClasses", new ListOf<>(Kinds.FREE), "StorageClasses of the KubeVirt CSI operator.")
            .like("[{infraStorageClassName: standard}]");
    static final Field<List<Map<String, Object>>> SNAPSHOT_CLASSES = Field.of(
                    "volumeSnapshotClasses",
                    new ListOf<>(Kinds.FREE),
                    "VolumeSnapshotClasses of the KubeVirt CSI operator.")
            .like("[{infraVolumeSnapshotClass: standard}]");
    static final Shape<CloudProvider.Kubevirt> KUBEVIRT = Kinds.shape(
            "KubeVirt",
            v -> new CloudProvider.Kubevirt(
                    v.get(INFRA_NAMESPACE),
                    v.get(ZONE_AND_REGION),
                    v.get(LOAD_BALANCER_ENABLED),
                    v.get(KUBEVIRT_CONTROL_PLANE),
                    v.get(STORAGE_CLASSES),
                    v.get(SNAPSHOT_CLASSES)),
            INFRA_NAMESPACE,
            ZONE_AND_REGION,
            LOAD_BALANCER_ENABLED,
            KUBEVIRT_CONTROL_PLANE,
            STORAGE_CLASSES,
            SNAPSHOT_CLASSES);

    static final Field<String> OPENSTACK_NAME = text("name", TextCheck.ANY, "Name of the load balancer.")
            .orDerived("`<cluster>-kube-apiserver`")
            .like("demo-kube-apiserver");
    static final Field<String> POOL_ID = text("poolID", TextCheck.ANY, "ID of the load balancer pool.")
            .orDerived("looked up by name")
            .like("8d4b5e0c-6f0e-4d0f-9a43-2f6c3c1b7e55");
    static final Field<CloudProvider.OpenstackLoadBalancer> OPENSTACK_BALANCER = Field.of(
            "loadBalancer",
            Kinds.shape(
                    "OpenStack load balancer",
                    v -> new CloudProvider.OpenstackLoadBalancer(v.get(OPENSTACK_NAME), v.get(POOL_ID)),
                    OPENSTACK_NAME,
                    POOL_ID),
            "The load balancer in front of the control plane.");
    static final Field<CloudProvider.OpenstackControlPlane> OPENSTACK_CONTROL_PLANE = Field.of(
                    "controlPlane",
                    Kinds.shape(
                            "OpenStack control plane",
                            v -> new CloudProvider.OpenstackControlPlane(v.get(OPENSTACK_BALANCER)),
                            OPENSTACK_BALANCER),
                    "Settings for provisioning the machines in `controlPlane.nodeSets`.")
            .orNull();
    static final Shape<CloudProvider.Openstack> OPENSTACK = Kinds.shape(
            "OpenStack", v -> new CloudProvider.Openstack(v.get(OPENSTACK_CONTROL_PLANE)), OPENSTACK_CONTROL_PLANE);

    private ManagedControlPlaneFields() {}
}
