package dev.kubeone.steps.addons.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.manifests.templates.TemplateData;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.Set;

/**
 * Adds settings to each pod that authenticates to a cloud provider: the CA bundle, the secrets store volume, and an
 * annotation that restarts the pod when the credentials change.
 *
 * @param code keyed digest of the values that the pods read
 */
record CloudPods(KubeOneCluster manifest, String code) {
    /** Set on the pod template. */
    static final String ANNOTATION = "kubeone.io/credentials";

    private static final Set<String> WORKLOADS = Set.of("DaemonSet", "Deployment", "StatefulSet");
    static final String CERTIFICATES = "ca-bundle";
    static final String STORE = "secrets-store";

    /** Whether to apply the object. Secrets are omitted if a secrets store creates them. */
    boolean brings(KubeObject object) {
        return !object.kind().equals("Secret")
                || manifest.cloudProvider().secretProviderClassName().isEmpty();
    }

    KubeObject in(KubeObject object) {
        if (!WORKLOADS.contains(object.kind())) {
            return object;
        }
        var tree = object.tree().deepCopy();
        var template = tree.withObject("/spec/template");
        if (!code.isEmpty()) {
            template.withObject("/metadata/annotations").put(ANNOTATION, code);
        }
        if (trusts()) {
            certificates(template, "ca-bundle.pem");
        }
        if (!manifest.cloudProvider().secretProviderClassName().isEmpty()) {
            secretsStore(template, manifest);
        }
        return new KubeObject(object.apiVersion(), object.kind(), object.namespace(), object.name(), tree);
    }

    private boolean trusts() {
        var authority = manifest.certificateAuthority();
        return !authority.bundle().isEmpty() || !authority.file().isEmpty();
    }

    static void certificates(ObjectNode template, String file) {
        volume(template, CERTIFICATES).withObject("/configMap").put("name", CERTIFICATES);
        for (var container : template.at("/spec/containers")) {
            var variables = ((ObjectNode) container).withArray("/env");
            variables.addObject().put("name", "SSL_CERT_FILE").put("value", TemplateData.BUNDLE_DIRECTORY + "/" + file);
            mount(container, CERTIFICATES, TemplateData.BUNDLE_DIRECTORY);
        }
    }

    /** The secrets store creates the pod's Secrets when the pod mounts this volume. */
    static void secretsStore(ObjectNode template, KubeOneCluster manifest) {
        volume(template, STORE)
                .withObject("/csi")
                .put("driver", "secrets-store.csi.k8s.io")
                .put("readOnly", true)
                .withObject("/volumeAttributes")
                .put("secretProviderClass", manifest.cloudProvider().secretProviderClassName());
        template.at("/spec/containers").forEach(container -> mount(container, STORE, "/mnt/secrets-store"));
    }

    private static ObjectNode volume(ObjectNode template, String name) {
        return template.withArray("/spec/volumes").addObject().put("name", name);
    }

    private static void mount(JsonNode container, String volume, String path) {
        ((ObjectNode) container)
                .withArray("/volumeMounts")
                .addObject()
                .put("name", volume)
                .put("mountPath", path)
                .put("readOnly", true);
    }
}
