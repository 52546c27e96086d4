package dev.kubeone.client.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What the commands that contact no worker report about addons. */
class AddonValidationTest extends CommandCase {
    private static final String CONFIG_MAP = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n";

    private void write(String path, String text) throws IOException {
        Files.createDirectories(folder.resolve(path).getParent());
        Files.writeString(folder.resolve(path), text);
    }

    private void addons(String path, String text) throws IOException {
        write("kubeone.yaml", MANIFEST + "addons: {path: ./addons}\n");
        write("addons/" + path, text);
    }

    @Test
    void validateNamesEachValueThatIsNotOfferedWithItsFileAndLine() throws IOException {
        addons("tls.yaml", CONFIG_MAP + "  cert: {{ .Certificates.MetricsServerCert | b64enc }}\n");
        addons("web/a.yaml", CONFIG_MAP + "  a: b\n  image: {{ .InternalImages.Get \"Flanel\" }}\n");

        assertThat(run("validate")).isEqualTo(15);
        assertThat(out())
                .contains("addons/tls.yaml:5:12: .Certificates.MetricsServerCert is not available", "cert-manager")
                .contains("addons/web/a.yaml:6:13: ", "Did you mean Flannel?", "has 2 problems");
    }

    @Test
    void validateAcceptsKubeonesValuesAndWarnsOfAnUnsetParameter() throws IOException {
        addons("dns.yaml", CONFIG_MAP + "  a: {{ .Resources.NodeLocalDNSVirtualIP }}\n  b: x{{ .Params.unset }}\n");

        assertThat(run("validate")).isZero();
        assertThat(out()).contains("addons/dns.yaml:6:10: .Params.unset is not set and renders as empty", "is valid");
    }

    @Test
    void validateSkipsAddonsThatAreNotTemplates() throws IOException {
        addons("alerts/a.yaml", CONFIG_MAP + "  a: '{{ $labels.pod | humanize }}'\n");
        write(
                "kubeone.yaml",
                MANIFEST + "addons: {path: ./addons, addons: [{name: alerts, disableTemplating: true}]}\n");

        assertThat(run("validate")).isZero();
    }

    @Test
    void anUnknownAddonIsReportedWithItsLine() throws IOException {
        write("kubeone.yaml", MANIFEST + "addons:\n  addons:\n    - name: calico-vxlan\n    - name: etcd-defrg\n");

        assertThat(run("validate")).isEqualTo(15);
        assertThat(out())
                .contains("kubeone.yaml:" + (MANIFEST.lines().count() + 3) + ":", "KubeOne once had this addon")
                .contains("Did you mean etcd-defrag?");
        assertThat(run("addons", "list")).isZero();
        assertThat(out()).containsPattern("(?m)^calico-vxlan +unknown");
    }

    @Test
    void aCopyOfADisabledComponentIsInactive() throws IOException {
        addons("ccm-aws/a.yaml", CONFIG_MAP + "  a: {{ .Config.CloudProvider.Hetzner.NetworkID }}\n");

        assertThat(run("validate")).isZero();
        assertThat(out()).contains("the directory ccm-aws is ignored");
        assertThat(run("addons", "list")).isZero();
        assertThat(out())
                .containsPattern("(?m)^ccm-aws +inactive .*addons/ccm-aws +replaces a component that is not enabled");
    }

    @Test
    void validateWarnsIfACopyMountsASecretThatNothingCreates() throws IOException {
        write("addons/ccm-aws/a.yaml", CONFIG_MAP + "  secretName: cloud-config\n");
        write("kubeone.yaml", MANIFEST.replace("none: {}", "aws: {}\n  external: true") + "addons: {path: ./addons}\n");

        assertThat(run("validate")).isZero();
        assertThat(out()).contains("ccm-aws mounts the Secret cloud-config");
    }

    @Test
    void aDependencyIsListedWithTheComponentThatNeedsIt() throws IOException {
        write("kubeone.yaml", MANIFEST.replace("none: {}", "aws: {}\n  external: true"));
        environment.putAll(Map.of("AWS_ACCESS_KEY_ID", "id", "AWS_SECRET_ACCESS_KEY", "key"));

        assertThat(run("addons", "list")).isZero();
        assertThat(out()).containsPattern("(?m)^default-storage-class +install .*needed by csi-aws-ebs");
    }

    @Test
    void theImageListHasImagesOnly() throws IOException {
        addons("web/a.yaml", """
                apiVersion: v1
                kind: Pod
                metadata: {name: web}
                spec:
                  containers:
                    - image: '{{ .InternalImages.Get "Flannel" }}'
                    - image: '{{ .Params.image | upper }}'
                    {{- if .Config.CloudProvider.AWS }}
                    - image: example.com/unused:1
                    {{- end }}
                    - image: {{ .Params.other | default "example.com/other:1" | quote }}
                """);

        assertThat(run("config", "images", "list", "-m", "kubeone.yaml")).isZero();
        assertThat(out().lines())
                .contains("docker.io/flannel/flannel:v0.24.4", "example.com/other:1")
                .doesNotContain("example.com/unused:1")
                .allMatch(line -> line.matches("[\\w./:@-]+"));
    }
}
