package dev.kubeone.steps.addons.objects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.hosts.Secret;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.secrets.SealedValues;
import dev.kubeone.steps.secrets.Secrets;
import dev.kubeone.steps.secrets.WorkerSources;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests which credentials and settings reach a provider's controller pods, and which appear in plans. */
class CloudComponentsTest {
    private static final String MARKER = "marker-of-a-password";
    private static final String POD = "/spec/template/metadata/annotations/" + CloudPods.ANNOTATION.replace("/", "~1");

    /** Returns a fake key that unseals by stripping the "sealed:" prefix and signs with a hash code. */
    private static Secrets key() {
        return Secrets.of(
                new SealedValues() {
                    @Override
                    public Secret open(String reference) {
                        return new Secret(reference.substring("sealed:".length()));
                    }

                    @Override
                    public String code(String text) {
                        return "code-" + text.hashCode();
                    }
                },
                WorkerSources.of(Map.of(), List.of()));
    }

    private static FileBundle credentials(String json) {
        return FileBundle.EMPTY.withCredentials(Map.of(FileBundle.CLOUD_CONTROLLER, "sealed:" + json));
    }

    private static KubeOneCluster vsphere(String csiConfig) {
        var manifest = ProviderExamples.manifest("vsphere", "1.34.4", "");
        return manifest.toBuilder()
                .cloudProvider(manifest.cloudProvider().toBuilder()
                        .cloudConfig("sealed:cloud")
                        .csiConfig("sealed:" + csiConfig)
                        .build())
                .build();
    }

    private static List<KubeObject> opened(KubeOneCluster manifest, FileBundle files) {
        return Example.COMPONENTS.opened(manifest, files, new Components.Given(key(), () -> "", true)).stream()
                .flatMap(set -> set.objects().stream())
                .toList();
    }

    /** Returns the credentials checksum annotation of each workload that has one, by workload name. */
    private static Map<String, String> codes(List<KubeObject> objects) {
        var codes = new HashMap<String, String>();
        objects.forEach(object -> {
            var code = object.tree().at(POD).asText();
            if (!code.isEmpty()) {
                codes.put(object.name(), code);
            }
        });
        return codes;
    }

    @Test
    void newCredentialsRestartOnlyTheirConsumers() {
        var files = credentials("{\"VSPHERE_SERVER\":\"vc\",\"VSPHERE_USER\":\"u\",\"VSPHERE_PASSWORD\":\"old\"}");
        var other = credentials("{\"VSPHERE_SERVER\":\"vc\",\"VSPHERE_USER\":\"u\",\"VSPHERE_PASSWORD\":\"new\"}");
        var before = codes(opened(vsphere("csi"), files));

        assertThat(before).containsOnlyKeys("vsphere-cpi", "vsphere-csi-controller", "vsphere-csi-node");
        assertThat(codes(opened(vsphere("csi"), files))).isEqualTo(before);
        assertThat(changed(before, codes(opened(vsphere("csi"), other)))).containsExactly("vsphere-cpi");
        assertThat(changed(before, codes(opened(vsphere("other"), files))))
                .containsExactlyInAnyOrder("vsphere-csi-controller", "vsphere-csi-node");
    }

    private static List<String> changed(Map<String, String> before, Map<String, String> after) {
        return before.keySet().stream()
                .filter(name -> !before.get(name).equals(after.get(name)))
                .toList();
    }

    @Test
    void plansOmitCredentials() {
        var files = credentials("{\"VSPHERE_SERVER\":\"vc\",\"VSPHERE_PASSWORD\":\"" + MARKER + "\"}");
        var planned = Example.COMPONENTS.of(vsphere(MARKER), files);

        assertThat(codes(planned.stream().flatMap(set -> set.objects().stream()).toList()))
                .isEmpty();
        assertThat(digests(planned)).isEqualTo(digests(Example.COMPONENTS.of(vsphere("x"), credentials("{}"))));
        assertThat(Components.redactor(vsphere(MARKER), files, key(), true).redact("it was " + MARKER))
                .doesNotContain(MARKER);
    }

    /** A worker without the sealing key can still observe the cluster and report its state. */
    @Test
    void missingKeyDoesNotFailCredentialsCheck() {
        var files = credentials("{}");

        assertThat(Components.opensCloud(vsphere("csi"), files, key())).isTrue();
        assertThat(Components.opensCloud(vsphere("csi"), files, Secrets.WITHOUT_KEY))
                .isFalse();
    }

    private static Map<String, String> digests(List<ObjectSet> sets) {
        return sets.stream().collect(Collectors.toMap(ObjectSet::name, ObjectSet::digest));
    }

    @Test
    void aSecretsStoreAndTheClustersCertificatesReachTheirPods() {
        var manifest = ProviderExamples.manifest("hetzner", "1.34.4", "");
        var given = manifest.toBuilder()
                .cloudProvider(manifest.cloudProvider().toBuilder()
                        .secretProviderClassName("vault")
                        .build())
                .certificateAuthority(new dev.kubeone.model.manifest.CertificateAuthority("PEM", "", "", ""))
                .build();
        var controller = opened(given, FileBundle.EMPTY).stream()
                .filter(object -> object.name().equals("hcloud-cloud-controller-manager"))
                .filter(object -> object.kind().equals("Deployment"))
                .findFirst()
                .orElseThrow()
                .json();

        assertThat(controller)
                .contains("\"secretProviderClass\":\"vault\"")
                .contains("{\"name\":\"secrets-store\",\"mountPath\":\"/mnt/secrets-store\",\"readOnly\":true}")
                .contains("{\"name\":\"SSL_CERT_FILE\",\"value\":\"/etc/kubeone/certs/ca-bundle.pem\"}");
    }
}
