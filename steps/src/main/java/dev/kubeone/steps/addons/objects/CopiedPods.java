package dev.kubeone.steps.addons.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.manifests.templates.TemplateData;
import dev.kubeone.manifests.templates.UserAddon;
import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.Set;

/** Changes the pods of an addon that replaces a cloud component, as KubeOne does. */
record CopiedPods(KubeOneCluster manifest) {
    private static final Set<String> CHANGED = Set.of(("backups-restic machinecontroller operating-system-manager"
                    + " ccm-aws ccm-azure ccm-digitalocean ccm-equinixmetal ccm-gcp ccm-hetzner ccm-openstack"
                    + " ccm-vsphere csi-aws-ebs csi-azuredisk csi-azurefile csi-digitalocean"
                    + " csi-external-snapshotter csi-gcp-compute-persistent csi-hetzner csi-kubevirt csi-nutanix"
                    + " csi-openstack-cinder csi-vmware-cloud-director csi-vsphere")
            .split(" "));

    static boolean changes(UserAddon addon) {
        return addon.templated() && CHANGED.contains(addon.name());
    }

    /** Adds the CA bundle and the secrets store volume, unless the pod already has them. */
    KubeObject in(KubeObject object) {
        var place = switch (object.kind()) {
            case "Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "Job" -> "/spec/template";
            case "CronJob" -> "/spec/jobTemplate/spec/template";
            default -> "";
        };
        var tree = object.tree().deepCopy();
        if (place.isEmpty() || !(tree.at(place) instanceof ObjectNode template)) {
            return object;
        }
        var bundle = manifest.certificateAuthority().bundle();
        if (!bundle.isEmpty() && lacks(template, CloudPods.CERTIFICATES)) {
            template.withObject("/metadata/annotations").put("kubeone.k8c.io/cabundle-hash", Sha256.hex(bundle));
            CloudPods.certificates(template, TemplateData.BUNDLE_FILE);
        }
        if (!manifest.cloudProvider().secretProviderClassName().isEmpty() && lacks(template, CloudPods.STORE)) {
            CloudPods.secretsStore(template, manifest);
        }
        return new KubeObject(object.apiVersion(), object.kind(), object.namespace(), object.name(), tree);
    }

    private static boolean lacks(JsonNode template, String volume) {
        return template.at("/spec/volumes")
                .valueStream()
                .noneMatch(each -> each.path("name").asText().equals(volume));
    }
}
