package dev.kubeone.steps.addons.objects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.hosts.Secret;
import dev.kubeone.manifests.files.NamedFile;
import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.PackedAddons;
import dev.kubeone.steps.secrets.SealedValues;
import dev.kubeone.steps.secrets.Secrets;
import dev.kubeone.steps.secrets.WorkerSources;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** An addons directory is interpreted the same way as in upstream KubeOne. */
class ComponentsTest {
    private static KubeOneCluster manifest(String addons) {
        return ManifestReader.of("""
                        apiVersion: kubeone.k8c.io/v1beta2
                        kind: KubeOneCluster
                        name: demo
                        versions: {kubernetes: 1.34.4}
                        cloudProvider: {hetzner: {networkID: net}, external: true}
                        clusterNetwork: {podSubnet: 10.1.0.0/16, cni: {external: {}}}
                        apiEndpoint: {host: api.example.com, port: 6443}
                        registryConfiguration: {overwriteRegistry: "registry.example.com:5000"}
                        controlPlane: {hosts: [{publicAddress: 192.0.2.11, sshUsername: ops}]}
                        addons: {path: ./addons, %s}
                        """.formatted(addons)).read().manifest();
    }

    private static String object(String name, String data) {
        return "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: " + name + "}\ndata:\n  v: " + data + "\n";
    }

    private static List<ObjectSet> sets(String addons, Map<String, String> files) {
        return Example.COMPONENTS.of(manifest(addons), PackedAddons.of(files));
    }

    /** Renders the template as {@code data.v} of a single-object addon and returns the result. */
    private static String value(String template) {
        var own = sets("", Map.of("a.yaml", object("a", template))).stream()
                .filter(ObjectSet::own)
                .toList();
        return own.get(0).objects().get(0).tree().at("/data/v").asText();
    }

    @Test
    void templatesKnowTheManifestByKubeonesNames() {
        assertThat(value("\"{{ .Config.Name }} {{ .Config.APIEndpoint.Host }}:{{ .Config.APIEndpoint.Port }}\""))
                .isEqualTo("demo api.example.com:6443");
        assertThat(value("\"{{ .Config.ClusterNetwork.PodSubnet }} {{ $.Config.Versions.Kubernetes }}\""))
                .isEqualTo("10.1.0.0/16 1.34.4");
        assertThat(value("\"{{ .Config.CloudProvider.Hetzner.NetworkID }} {{ .Config.CloudProvider.External }}\""))
                .isEqualTo("net true");
        assertThat(value("\"{{ (index .Config.ControlPlane.Hosts 0).SSHUsername }}\""))
                .isEqualTo("ops");
        assertThat(value("\"{{ if .Config.ClusterNetwork.CNI.Canal }}canal{{ else }}other{{ end }}\""))
                .isEqualTo("other");
    }

    @Test
    void templatesHaveKubeonesFunctions() {
        assertThat(value("{{ Registry \"docker.io\" }}/library/a:1"))
                .isEqualTo("registry.example.com:5000/library/a:1");
        assertThat(value("{{ \"docker.io\" | Registry | upper }}")).isEqualTo("REGISTRY.EXAMPLE.COM:5000");
        assertThat(value("\"Registry {{ \"Registry\" }}\"".replace("\"{{ \"Registry\" }}\"", "{{ `Registry` }}\"")))
                .isEqualTo("Registry Registry");
        assertThat(value("|\n{{ caBundleVolumeMount | indent 4 }}"))
                .isEqualTo("- mountPath: /etc/kubeone/certs\n  name: ca-bundle\n  readOnly: true\n");
    }

    @Test
    void directoriesAndTopLevelFilesAreAddons() {
        var files = Map.of(
                "b/x.yaml", object("b", "\"{{ .Params.p }}{{ .Params.q }}\""),
                "a/x.json", "{\"apiVersion\": \"v1\", \"kind\": \"ConfigMap\", \"metadata\": {\"name\": \"a\"}}",
                "a/deeper/x.yaml", object("deeper", "x"),
                "plain/x.yaml", object("plain", "\"{{ .Params.p }}\""),
                "gone/x.yaml", object("gone", "x"),
                "root.yaml", object("root", "x"));
        var sets = sets(
                "globalParams: {p: all, q: all}, addons: [{name: b, params: {p: own}},"
                        + " {name: plain, disableTemplating: true}, {name: gone, delete: true}]",
                files);

        assertThat(sets)
                .filteredOn(ObjectSet::own)
                .extracting(ObjectSet::name)
                .containsExactly("a", "b", "plain", "user-addons");
        assertThat(sets.get(0).keys()).containsExactly("/ConfigMap/a");
        assertThat(sets.get(1).objects().get(0).tree().at("/data/v").asText()).isEqualTo("ownall");
        assertThat(sets.get(2).objects().get(0).tree().at("/data/v").asText()).isEqualTo("{{ .Params.p }}");
    }

    @Test
    void addonOverridesComponentWithSameName() {
        var sets = sets("", Map.of("metrics-server/x.yaml", object("mine", "x")));

        assertThat(sets)
                .filteredOn(set -> set.name().equals("metrics-server"))
                .singleElement()
                .satisfies(set ->
                        assertThat(set.objects()).extracting(KubeObject::name).containsExactly("mine"));
    }

    @Test
    void plansOmitSecretParameters() {
        var files = PackedAddons.of(Map.of("a/x.yaml", object("a", "\"{{ .Params.home }}\"")));
        var manifest = manifest("addons: [{name: a, params: {home: \"env:HOME\"}}]");

        assertThat(Example.COMPONENTS
                        .of(manifest, files)
                        .get(0)
                        .objects()
                        .get(0)
                        .json())
                .contains("env:HOME");
        assertThat(Example.COMPONENTS
                        .opened(manifest, files, new Components.Given(Secrets.WITHOUT_KEY, () -> "", false))
                        .get(0)
                        .objects()
                        .get(0)
                        .json())
                .contains(System.getenv("HOME"));
    }

    /** Existing KubeOne templates use values from the credentials file and from the cluster. */
    @Test
    void secretsOfTheCredentialsFileAreOpenedWhereTheyAreApplied() {
        var template = "\"{{ .Credentials.HCLOUD_TOKEN }} {{ .CustomCredentials.key | upper }} {{ .Params.p }}"
                + " {{ .Certificates.KubernetesCA }}\"";
        var secrets = Map.of(
                "template/Credentials/HCLOUD_TOKEN", "sealed:dG9rZW4=",
                "template/CustomCredentials/key", "sealed:Y3VzdG9t",
                "template/Params/a/p", "sealed:cGFyYW1ldGVy",
                "cloud-controller", "sealed:eyJhIjoiYiJ9");
        var again = new TreeMap<>(secrets);
        again.put("template/Params/a/p", "sealed:b3RoZXI=");
        var files = PackedAddons.of(Map.of("a/x.yaml", object("a", template)));
        var manifest = manifest("");
        var planned =
                Example.COMPONENTS.of(manifest, files.withCredentials(secrets)).get(0);

        assertThat(planned.objects().get(0).json()).contains("sealed SEALED sealed \"");
        assertThat(Example.COMPONENTS
                        .of(manifest, files.withCredentials(again))
                        .get(0)
                        .digest())
                .as("sealing once more is no difference")
                .isEqualTo(planned.digest());
        var key = Secrets.of(
                new SealedValues() {
                    @Override
                    public Secret open(String reference) {
                        return new Secret(
                                new String(Base64.getDecoder().decode(reference.substring(7)), StandardCharsets.UTF_8));
                    }

                    @Override
                    public String code(String text) {
                        return "";
                    }
                },
                WorkerSources.of(Map.of(), List.of()));
        assertThat(Example.COMPONENTS
                        .opened(
                                manifest,
                                files.withCredentials(secrets),
                                new Components.Given(key, () -> "authority", false))
                        .get(0)
                        .objects()
                        .get(0)
                        .json())
                .contains("token CUSTOM parameter authority");
    }

    @Test
    void supportsMethodsOfKubeoneTypes() {
        assertThat(value("\"{{ .Config.ClusterNetwork.HasIPv4 }} {{ .Config.ClusterNetwork.HasIPv6 }}\""))
                .isEqualTo("true false");
        assertThat(value("\"{{ .Config.Versions.KubernetesMajorMinorVersion }}\""))
                .isEqualTo("v1.34");
        assertThat(value("{{ .Config.RegistryConfiguration.ImageRegistry \"quay.io\" }}"))
                .isEqualTo("registry.example.com:5000");
        assertThat(value("\"{{ CABundle }}\"")).isEmpty();
    }

    @Test
    void treatsCertificateFileLikeInlineCertificates() {
        var template = "\"{{ .Config.CertificateAuthority.Bundle }} {{ CABundle }}\"";
        var files = PackedAddons.of(Map.of("a.yaml", object("a", template)))
                .with(NamedFiles.pack(Map.of(NamedFile.CERTIFICATES, "PEM")));

        // The step must render the same objects as the plan.
        for (var given : List.of(files, files.ofObjects(true))) {
            assertThat(Example.COMPONENTS
                            .of(manifest(""), given)
                            .get(0)
                            .objects()
                            .get(0)
                            .json())
                    .contains("PEM PEM");
        }
    }

    @Test
    void anErrorNamesFileLineAndWhatWasMissing() {
        assertThatThrownBy(() ->
                        sets("", Map.of("a/x.yaml", object("a", "{{ required \"set params.key\" .Params.key }}"))))
                .isInstanceOf(OperatorException.class)
                .hasMessageContaining("a/x.yaml")
                .hasMessageContaining("line 5: set params.key");
        assertThatThrownBy(() -> sets("", Map.of("a/x.yaml", "kind: B\n")))
                .hasMessageContaining("a/x.yaml")
                .hasMessageContaining("line 1: apiVersion is required");
    }
}
