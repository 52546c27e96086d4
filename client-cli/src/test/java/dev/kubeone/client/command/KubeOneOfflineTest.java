package dev.kubeone.client.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.client.compat.Dialect;
import dev.kubeone.client.compat.MessageStreams;
import dev.kubeone.model.manifest.CloudProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests KubeOne's command lines that need no cluster. */
final class KubeOneOfflineTest extends KubeOneCase {
    private static final String HOST = "--control-plane-hosts=publicAddress:192.0.2.11,sshUsername:op,sshPort:2222";

    @Test
    void globalFlagsMayPrecedeTheCommandInEverySpelling() throws IOException {
        write("config", MANIFEST.replace("name: prod", "name: other"));
        for (var dialect : Dialect.values()) {
            for (var line : List.of(
                    "-m config config dump",
                    "config -m config dump",
                    "-mconfig config dump",
                    "-m=config config dump",
                    "--manifest=config -v config dump",
                    "-vdm config -l text config dump",
                    "--verbose=false --debug=0 --log-format text config dump --manifest config")) {
                assertThat(run(dialect, line)).as(line).isZero();
                assertThat(out()).as(line).contains("name: other");
            }
        }
    }

    @Test
    void onlyKubeOneIgnoresUnusedGlobalFlagsAndRepeatedFlags() {
        assertThat(kubeone("-m a -t b -c c version")).isZero();
        assertThat(kubeone("config migrate -m kubeone.yaml -t missing.json")).isZero();
        assertThat(out()).contains("name: prod");
        assertThat(kubeone("-m missing.yaml config dump -m kubeone.yaml")).isZero();

        assertThat(client("-m a version")).isEqualTo(2);
        assertThat(client("-m missing.yaml config dump -m kubeone.yaml")).isEqualTo(2);
    }

    @Test
    void aFlagWithoutItsValueIsAUsageError() {
        for (var line : List.of("config dump -m", "config dump -m -v", "-l xml version", "version -v=maybe")) {
            assertThat(kubeone(line)).as(line).isEqualTo(2);
            assertThat(err()).contains("See: kubeone ");
        }
    }

    @Test
    void theJsonLogHasOneObjectPerLineAndLeavesDataAlone() throws IOException {
        assertThat(kubeone("-l json config dump -m missing.yaml")).isEqualTo(15);
        var record = new ObjectMapper().readTree(err());
        assertThat(record.path("level").asText()).isEqualTo("error");
        assertThat(record.path("msg").asText()).contains("missing.yaml", "no such file");
        assertThat(record.has("time")).isTrue();

        assertThat(client("config dump --log-format=json")).isZero();
        assertThat(yaml().path("name").asText()).isEqualTo("prod");
    }

    @Test
    void hintsNameTheClientByItsPathIfItIsNotOnPath() throws IOException {
        var home = Path.of("/opt/my tools");
        MessageStreams.locatingClient(console(), home, "apply").out().println("run: kubeone-client watch prod");
        MessageStreams.locatingClient(console(), home, "config").out().println("value: kubeone-client watch");
        assertThat(write("bin/kubeone-client", "").toFile().setExecutable(true)).isTrue();
        environment.put("PATH", folder.resolve("bin").toString());
        MessageStreams.locatingClient(console(), home, "apply").out().println("run: kubeone-client watch prod");

        assertThat(out().lines())
                .containsExactly(
                        "run: '/opt/my tools/bin/kubeone-client' watch prod",
                        "value: kubeone-client watch",
                        "run: kubeone-client watch prod");
    }

    @Test
    void helpUsesTheNameOfTheLauncher() {
        for (var line : List.of("", "help", "--help")) {
            assertThat(kubeone(line)).isZero();
            assertThat(out())
                    .contains("Usage: kubeone ", "\n  reset ", "\n  watch ")
                    .doesNotContain("kubeone-client");
        }
        assertThat(kubeone("help reset")).isZero();
        assertThat(out()).contains("Usage: kubeone reset", "  kubeone reset -m", "Set by default: --");
    }

    @Test
    void versionIsKubeOnesDocument() throws IOException {
        assertThat(kubeone("version")).isZero();

        assertThat(out()).contains("\"gitVersion\": \"" + ProductVersion.text() + "\"");
        assertThat(json().at("/machine_controller/gitVersion").asText()).matches("v1\\.\\d+\\.\\d+");
        assertThat(json().at("/machine_controller/major").asText()).isEqualTo("1");
    }

    @Test
    void completionCompletesTheLauncher() {
        for (var shell : List.of("bash", "zsh", "fish")) {
            assertThat(kubeone("completion " + shell)).isZero();
            assertThat(out()).contains(" kubeone", "reset", "auto-approve").doesNotContain("-c kubeone-client");
        }
    }

    @Test
    void documentWritesOneFilePerCommand() throws IOException {
        for (var format : List.of("man", "md", "rest", "yaml")) {
            assertThat(kubeone("document " + format + " -o docs")).isZero();
        }

        for (var name : List.of("kubeone-config-dump.1", "kubeone_config_dump.md", "kubeone_config_dump.rst")) {
            assertThat(folder.resolve("docs").resolve(name)).content().contains("Print the effective manifest.");
        }
        var page = new YAMLMapper().readTree(Files.readString(folder.resolve("docs/kubeone_apply.yaml")));
        assertThat(page.path("options").findValuesAsText("name")).contains("auto-approve", "manifest");
        assertThat(kubeone("document md -o kubeone.yaml")).isEqualTo(2);
    }

    @Test
    void configPrintGivesAValidManifestForEveryProvider() throws IOException {
        for (var provider : CloudProvider.NAMES) {
            assertThat(client("config print -p " + provider + " -n edge -k 1.34.4 " + HOST))
                    .isZero();
            assertThat(yaml().path("cloudProvider").has(provider)).isTrue();
            write("printed.yaml", out());

            assertThat(client("config dump -m printed.yaml")).as(provider).isZero();
            assertThat(out()).contains("name: edge", "kubernetes: 1.34.4", "sshPort: 2222");
        }
    }

    @Test
    void configPrintHasKubeOnesDefaultsAndFlags() throws IOException {
        assertThat(kubeone("config print")).isZero();
        assertThat(yaml().at("/cloudProvider/aws").isObject()).isTrue();
        assertThat(yaml().path("name").asText()).isEqualTo("demo-cluster");

        assertThat(
                        kubeone(
                                "config print -f --provider none " + HOST + " --api-endpoint-host api.example.com"
                                        + " --api-endpoint-port 443 --api-endpoint-alternative-names a.example.com,192.0.2.9"
                                        + " --pod-subnet 10.1.0.0/16 --service-subnet 10.2.0.0/16 --service-dns k8s.example"
                                        + " --node-port-range 30000-31000 --proxy-http http://192.0.2.5 --proxy-https http://192.0.2.6"
                                        + " --proxy-no-proxy .example.com --enable-always-pull-images --enable-metrics-server=false"
                                        + " --enable-encryption-providers --enable-dynamic-audit-log=f"
                                        + " --deploy-machine-controller=false --container-log-max-size 1Gi --container-log-max-files 9"))
                .isZero();
        assertThat(out()).contains("#staticWorkers:");
        assertThat(yaml().at("/apiEndpoint/alternativeNames")).hasSize(2);
        assertThat(yaml().at("/features/metricsServer/enable").asText()).isEqualTo("false");
        assertThat(yaml().at("/features/encryptionProviders/enable").asText()).isEqualTo("true");
        write("printed.yaml", out());
        assertThat(kubeone("config dump -m printed.yaml")).isZero();
        assertThat(out()).contains("podSubnet: 10.1.0.0/16", "port: 443", "containerLogMaxFiles: 9");

        assertThat(kubeone("config print --enable-openid-connect --enable-event-rate-limit --enable-pod-node-selector"
                        + " --enable-static-audit-log"))
                .isZero();
        assertThat(out()).contains("issuerUrl: \"\"", "configFilePath: \"\"", "policyFilePath: \"\"");
    }

    @Test
    void configPrintRejectsMalformedValues() {
        assertThat(kubeone("config print -p cloud9")).isEqualTo(2);
        assertThat(err()).contains("--provider must be one of");
        assertThat(kubeone("config print --control-plane-hosts 192.0.2.11")).isEqualTo(2);
        assertThat(kubeone("config print --control-plane-hosts sshPort:ssh")).isEqualTo(2);
        assertThat(err()).contains("sshPort must be a port number");
    }

    @Test
    void imagesAreListedByVersionOrForAllVersions() throws IOException {
        var releases = KubernetesReleases.bundled();
        assertThat(client("config images list -k v1.34.4")).isZero();
        assertThat(out()).contains("kube-apiserver:v1.34.4\n");
        assertThat(client("config images list --all")).isZero();
        releases.releases().forEach(release -> assertThat(out()).contains("kube-apiserver:v" + release.newest()));
        assertThat(out().lines()).doesNotHaveDuplicates();

        Files.delete(folder.resolve("kubeone.yaml"));
        assertThat(kubeone("config images list --filter base")).isZero();
        assertThat(out())
                .contains("kube-apiserver:v" + releases.defaultVersion(), "/machine-controller:")
                .doesNotContain("cilium");
        assertThat(kubeone("config images list -m kubeone.yaml")).isEqualTo(15);
    }

    @Test
    void imagesNeedNeitherANameNorHosts() throws IOException {
        write("kubeone.yaml", """
                apiVersion: kubeone.k8c.io/v1beta2
                kind: KubeOneCluster
                versions: {kubernetes: 1.34.4}
                cloudProvider: {aws: {}, external: true}
                """);

        for (var dialect : Dialect.values()) {
            for (var command : List.of("config images list", "mirror-images registry.example.com --dry-run")) {
                assertThat(run(dialect, command + " -m kubeone.yaml")).isZero();
                assertThat(out()).contains("kube-apiserver:v1.34.4", "aws-ebs-csi-driver");
            }
        }
        write("kubeone.yaml", MANIFEST);
        assertThat(client("config images list")).isZero();
        assertThat(err()).isEmpty();
    }

    @Test
    void terraformOutputComesFromAFileOrStandardInput() throws IOException {
        var output = """
                {"kubeone_hosts": {"value": {"control_plane":
                    {"cluster_name": "from-terraform", "public_address": ["192.0.2.77"], "ssh_user": "op"}}}}
                """;
        write("tf.json", output);
        answer(output);

        for (var line : List.of("-t tf.json config dump", "config dump --tfjson=tf.json", "-t - config dump")) {
            assertThat(kubeone(line)).as(line).isZero();
            assertThat(out()).contains("name: from-terraform", "192.0.2.77");
        }
        assertThat(kubeone("-t tf.json config machinedeployments")).isZero();
        assertThat(out()).as("the output has no workers").doesNotContain("kind: MachineDeployment");
        write("tf.json", "{");
        assertThat(kubeone("-t tf.json config machinedeployments")).isEqualTo(15);
        assertThat(err()).contains("tf.json");
    }

    @Test
    void mirrorImagesTakesSeveralVersionsAndKubeOnesFilters() {
        var mirror = "mirror-images registry.example.com --dry-run ";
        assertThat(kubeone(mirror + "--kubernetes-versions=v1.33.13,v1.34 --filter=control-plane"
                        + " --parallel-image-copy-limit 10"))
                .isZero();
        var newest = KubernetesReleases.bundled().newest(34).orElseThrow();
        assertThat(out())
                .contains("kube-proxy:v1.33.13", "kube-proxy:v" + newest)
                .doesNotContain("machine-controller");
        assertThat(out().lines()).doesNotHaveDuplicates();

        assertThat(kubeone(mirror + "-k 1.34.4 --filter base")).isZero();
        assertThat(out()).contains("kube-proxy:", "machine-controller:").doesNotContain("cilium");
        assertThat(kubeone(mirror + "-k 1.34.4 --filter optional")).isZero();
        assertThat(out()).contains("kube-proxy:", "cilium").doesNotContain("machine-controller:");
        assertThat(kubeone(mirror.strip())).isZero();
        assertThat(out()).contains("kube-proxy:v1.33.0", "kube-proxy:v1.34.4");
        assertThat(client(mirror + "-k 1.34.4,1.2.3")).isEqualTo(2);
    }

    @Test
    void addonsAreListedInKubeOnesFormats() throws IOException {
        assertThat(kubeone("addons list -o table")).isZero();
        assertThat(out()).containsPattern("\\AName +Status\n").containsPattern("\ncni-canal +inactive\n");
        assertThat(kubeone("addons list -o json")).isZero();
        assertThat(json().path("metrics-server").toString())
                .isEqualTo("{\"name\":\"metrics-server\",\"status\":\"install\"}");

        assertThat(client("addons list -o table")).isZero();
        assertThat(out()).startsWith("NAME ");
    }

    @Test
    void initHasKubeOnesDefaults() {
        answer("hetzner\nasked\n\nno\n");
        assertThat(kubeone("init --path plain")).isZero();
        assertThat(folder.resolve("plain/kubeone.yaml")).content().contains("none: {}");
        assertThat(kubeone("init --provider aws --cluster-name a --kubernetes-version 1.34.4 --path a"))
                .isZero();
        assertThat(folder.resolve("a/terraform.tfvars")).exists();
        assertThat(kubeone("init --provider vmware-cloud-director --terraform=false --path b"))
                .isZero();
        assertThat(folder.resolve("b/terraform.tfvars")).doesNotExist();
        assertThat(kubeone("init -i --path c")).isZero();
        assertThat(folder.resolve("c/kubeone.yaml")).content().contains("name: asked", "hetzner: {}");
        assertThat(client("init --provider none --path d e")).isEqualTo(2);
    }

    @Test
    void missingCommandsNameTheirReplacement() {
        for (var dialect : Dialect.values()) {
            refused(dialect, "migrate to-containerd", "with the KubeOne release");
            assertThat(run(dialect, "migrate to-ccm-csi -y --complete")).isZero();
            assertThat(out() + err()).contains("Nothing to migrate");
        }
    }

    private void refused(Dialect dialect, String line, String replacement) {
        assertThat(run(dialect, line)).as(line).isEqualTo(2);
        assertThat(err()).contains("does not support", replacement);
    }

    private JsonNode yaml() throws IOException {
        return new YAMLMapper().readTree(out());
    }
}
