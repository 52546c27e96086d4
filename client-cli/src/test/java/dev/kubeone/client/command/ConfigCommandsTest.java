package dev.kubeone.client.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.kubeone.client.Golden;
import dev.kubeone.client.console.ConsoleContext;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests commands that do not contact a server. */
final class ConfigCommandsTest {
    private static final String QUICK_START = """
            apiVersion: kubeone.io/v1alpha1
            kind: KubeOneCluster
            versions:
              kubernetes: 1.14.2 # of 2019
            cloudProvider:
              name: aws
            """;
    private static final String OLD = """
            # ours
            apiVersion: kubeone.io/v1alpha1
            kind: KubeOneCluster
            name: prod
            versions:
              kubernetes: 1.34.4
            cloudProvider:
              name: none
            clusterNetwork:
              cni:
                provider: external
            credentials:
              TOKEN: hunter2
            hosts:
              - publicAddress: 192.0.2.11
                sshPrivateKeyFile: id   # mine
            """;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @TempDir
    private Path folder;

    @Test
    void migratesToStandardOutputAndPrintsNotesSeparately() throws IOException {
        write("kubeone.yaml", OLD);

        assertThat(run("config", "migrate")).isZero();

        assertThat(out()).isEqualTo("""
                # ours
                apiVersion: kubeone.k8c.io/v1beta2
                kind: KubeOneCluster
                name: prod
                versions:
                  kubernetes: 1.34.4
                cloudProvider:
                  none: {}
                clusterNetwork:
                  cni:
                    external: {}
                controlPlane:
                  hosts:
                    - publicAddress: 192.0.2.11
                      sshPrivateKeyFile: id   # mine
                """);
        assertThat(err())
                .contains("kubeone.yaml:8:9: changed: cloudProvider.name: none is now cloudProvider.none")
                .contains("kubeone.yaml:13:3: not carried over: credentials: ")
                .contains("TOKEN")
                .doesNotContain("hunter2")
                .doesNotContain("problem:");
        assertThat(folder.resolve("kubeone.yaml")).hasContent(OLD);
    }

    @Test
    void inPlaceTheFileIsWrittenWholeAndKeepsItsReaders() throws IOException {
        write("kubeone.yaml", OLD);
        Files.setPosixFilePermissions(folder.resolve("kubeone.yaml"), PosixFilePermissions.fromString("rw-r-----"));

        assertThat(run("config", "migrate", "--in-place", "--to", "kubeone.io/v1beta1"))
                .isZero();

        assertThat(out()).isEmpty();
        assertThat(folder.resolve("kubeone.yaml")).content().contains("kubeone.io/v1beta1", "controlPlane:");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve("kubeone.yaml"))))
                .isEqualTo("rw-r-----");
        try (var files = Files.list(folder)) {
            assertThat(files).hasSize(1);
        }
    }

    @Test
    void migratesThe2019QuickStartAndReportsRemainingWork() throws IOException {
        write("kubeone.yaml", QUICK_START);

        assertThat(run("config", "migrate")).isZero();

        assertThat(out()).contains("kubernetes: 1.14.2 # of 2019", "  aws: {}");
        assertThat(err()).contains("Kubernetes 1.14.2 is not supported", "must be fixed before");
    }

    @Test
    void aPlanOfTheQuickStartReportsBlockersOffline() throws IOException {
        write("kubeone.yaml", QUICK_START);

        assertThat(run("plan")).isEqualTo(15);

        assertThat(err())
                .contains(
                        "kubeone.yaml:4:15: versions.kubernetes: Kubernetes 1.14.2 is not supported. Use a stable version")
                .contains("one minor release at a time")
                .contains(
                        "controlPlane: is missing. List the hosts under controlPlane.hosts, or pass the Terraform output")
                .contains("name: is missing")
                .contains("config migrate -m kubeone.yaml --in-place");
    }

    @Test
    void anOldManifestIsValidWithAWarning() throws IOException {
        write("kubeone.yaml", OLD);

        assertThat(run("validate")).isZero();

        assertThat(out()).contains("kubeone.yaml is valid").contains("uses kubeone.io/v1alpha1 and was read as");
        assertThat(out()).contains("not carried over: credentials").doesNotContain("hunter2");
    }

    @Test
    void rejectsManualDecisionsWithTheirLocation() throws IOException {
        write("kubeone.yaml", QUICK_START.replace("aws", "awz"));

        assertThat(run("config", "migrate", "--in-place")).isEqualTo(15);

        assertThat(err()).contains("kubeone.yaml:6:9: cloudProvider.name:", "Did you mean aws?", "nothing was written");
        assertThat(run("config", "migrate", "--to", "v9")).isEqualTo(2);
        assertThat(run("config", "migrate", "-m", "none.yaml")).isEqualTo(15);
    }

    @Test
    void aDumpIsTheManifestWithItsDefaults() throws IOException {
        write("kubeone.yaml", CommandCase.MANIFEST);
        assertThat(run("config", "dump")).isZero();
        var dump = out();
        write("dump.yaml", dump);
        forget();

        assertThat(dump)
                .contains("podSubnet: 10.244.0.0/16", "sshPort: 22", "none: {}")
                .doesNotContain("null");
        assertThat(run("config", "dump", "-m", "dump.yaml")).isZero();
        assertThat(out()).isEqualTo(dump);
        forget();
        assertThat(run("config", "dump", "-o", "json")).isZero();
        assertThat(new ObjectMapper()
                        .readTree(out())
                        .at("/clusterNetwork/podSubnet")
                        .asText())
                .isEqualTo("10.244.0.0/16");
    }

    @Test
    void aDumpIncludesTerraformOutput() throws IOException {
        write("kubeone.yaml", CommandCase.MANIFEST);
        write("tf.json", """
                {"kubeone_hosts": {"value": {"control_plane": {
                  "cluster_name": "blue", "public_address": ["192.0.2.31", "192.0.2.32", "192.0.2.33"]}}}}
                """);

        assertThat(run("config", "dump", "-t", "tf.json")).isZero();
        assertThat(out()).contains("192.0.2.31", "192.0.2.33");
    }

    @Test
    void aDiffExplainsItsEffect() throws IOException {
        write("old.yaml", CommandCase.MANIFEST);
        write("version.yaml", CommandCase.MANIFEST.replace("1.34.4", "1.34.9"));
        write("subnet.yaml", CommandCase.MANIFEST.replace("cni:", "podSubnet: 10.7.0.0/16\n  cni:"));

        assertThat(run("config", "diff", "old.yaml", "old.yaml")).isZero();
        assertThat(out()).contains("No differences.");
        assertThat(run("config", "diff", "old.yaml", "version.yaml")).isEqualTo(25);
        assertThat(out()).contains("Upgrades:", "versions.kubernetes: 1.34.4 → 1.34.9");
        assertThat(run("config", "diff", "old.yaml", "subnet.yaml")).isEqualTo(21);
        assertThat(out()).contains("Not possible on a running cluster:", "10.244.0.0/16 → 10.7.0.0/16");
        forget();
        assertThat(run("config", "diff", "old.yaml", "subnet.yaml", "-o", "json"))
                .isEqualTo(21);
        assertThat(run("config", "diff", "old.yaml", "version.yaml", "-t", "outputs.json"))
                .isEqualTo(15);
        assertThat(err()).contains("no such file");
        write("outputs.json", "{\"kubeone_api\": {\"value\": {\"endpoint\": \"api.example.com\"}}}");
        forget();
        assertThat(run("config", "diff", "old.yaml", "version.yaml", "-t", "outputs.json"))
                .isEqualTo(25);
        assertThat(out()).doesNotContain("apiEndpoint");
        forget();
        assertThat(run("config", "diff", "old.yaml", "subnet.yaml", "-o", "json"))
                .isEqualTo(21);
        var document = new ObjectMapper().readTree(out());
        assertThat(document.path("possible").asBoolean()).isFalse();
        assertThat(document.at("/differences/0/effect").asText()).isEqualTo("IMPOSSIBLE");
    }

    @Test
    void imagesAreThoseOfTheManifestItsAddonsAndItsRegistry() throws IOException {
        write(
                "kubeone.yaml",
                CommandCase.MANIFEST
                        + "addons: {path: ./addons}\nregistryConfiguration: {overwriteRegistry: reg.example.com}\n");
        Files.createDirectory(folder.resolve("addons"));
        write("addons/network.yaml", """
                apiVersion: apps/v1
                kind: DaemonSet
                metadata: {name: agent}
                spec: {template: {spec: {containers: [
                  {name: agent,
                   image: "quay.io/example/agent:v1"}]}}}
                """);

        assertThat(run("config", "images", "list")).isZero();
        assertThat(out().lines())
                .contains(
                        "reg.example.com/kube-apiserver:v1.34.4",
                        "reg.example.com/coredns:v1.12.1",
                        "reg.example.com/metrics-server/metrics-server:v0.9.0",
                        "quay.io/example/agent:v1")
                .hasSize(10);
        forget();
        assertThat(run("config", "images", "list", "--filter", "base")).isZero();
        assertThat(out().lines()).hasSize(7).allMatch(line -> line.startsWith("reg.example.com/"));
        forget();
        assertThat(run("config", "images", "list", "--filter", "optional", "-o", "json"))
                .isZero();
        var document = new ObjectMapper().readTree(out());
        assertThat(document).hasSize(3);
        assertThat(document.at("/2/image").asText()).isEqualTo("quay.io/example/agent:v1");
        assertThat(document.at("/2/part").asText()).isEqualTo("optional");
    }

    @Test
    void addonsAreListedWithWhereTheyComeFromAndWhy() throws IOException {
        write(
                "kubeone.yaml",
                CommandCase.MANIFEST
                        + "addons: {path: ./addons, addons: [{name: old, delete: true}, {name: web, params: {a: b}}]}\n");
        for (var name : List.of("old", "web")) {
            Files.createDirectories(folder.resolve("addons/" + name));
            write("addons/" + name + "/a.yaml", "image: {{ Registry \"quay.io\" }}/a/" + name + ":v1\n");
        }

        assertThat(run("addons", "list")).isZero();
        assertThat(out().lines())
                .anyMatch(line -> line.matches("old +delete .*/addons/old +addons.addons\\[].delete"))
                .anyMatch(line -> line.matches("web +install .*/addons/web +found in addons.path"))
                .anyMatch(line ->
                        line.matches("metrics-server +install +v0.9.0 +component +features.metricsServer.enable"));
        forget();
        assertThat(run("config", "images", "list", "--filter", "optional")).isZero();
        assertThat(out()).contains("quay.io/a/web:v1\n");
    }

    @Test
    void listsImagesForARegistry() throws IOException {
        write("kubeone.yaml", CommandCase.MANIFEST + "addons: {path: ./addons}\n");
        Files.createDirectories(folder.resolve("addons"));
        write("addons/a.yaml", """
                apiVersion: v1
                kind: Pod
                metadata: {name: a}
                spec: {containers: [{image: '{{ Registry "quay.io" }}/a/quoted:v1'}, {image: quay.io/a/fixed:v1}]}
                """);

        assertThat(run("mirror-images", "reg.example.com/k8s", "--dry-run")).isZero();
        assertThat(out())
                .contains(
                        "registry.k8s.io/coredns/coredns:v1.12.1 -> reg.example.com/k8s/coredns:v1.12.1\n",
                        "quay.io/a/quoted:v1 -> reg.example.com/k8s/a/quoted:v1\n")
                .doesNotContain("fixed");
        forget();
        assertThat(run("mirror-images", "https://reg.example.com")).isEqualTo(2);
        assertThat(run("mirror-images", "reg.example.com", "--parallel", "0")).isEqualTo(2);
        assertThat(err()).contains("must be a host and optional path", "--parallel must be between 1 and 50");
    }

    @Test
    void theEtcdOfThePatchVersionIsMirrored() throws IOException {
        write("kubeone.yaml", CommandCase.MANIFEST.replace("1.34.4", "1.33.4"));

        assertThat(run("mirror-images", "reg.example.com", "--dry-run")).isZero();

        assertThat(out())
                .contains("registry.k8s.io/etcd:3.5.21-0 -> reg.example.com/etcd:3.5.21-0\n")
                .doesNotContain("3.5.24-0");
        assertThat(err()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "config images list",
                "config images list --kubernetes-version v1.34.99",
                "mirror-images reg.example.com --dry-run",
                "mirror-images reg.example.com --dry-run --kubernetes-version 1.34.99 -o json"
            })
    void unknownImageTagsGetAWarning(String command) throws IOException {
        write("kubeone.yaml", CommandCase.MANIFEST.replace("1.34.4", "1.34.99"));

        assertThat(run(command.split(" ", -1))).isZero();

        assertThat(out()).contains("registry.k8s.io/etcd:3.6.5-0").doesNotContain("warning");
        assertThat(err())
                .startsWith("warning: the etcd, CoreDNS and pause tags of Kubernetes 1.34.99 are unknown")
                .endsWith("kubeadm config images list --kubernetes-version v1.34.99\n");
    }

    @Test
    void imagesOfAVersionNeedNoManifest() {
        assertThat(run("config", "images", "list", "--kubernetes-version", "1.33.2"))
                .isZero();
        assertThat(out()).contains("registry.k8s.io/kube-proxy:v1.33.2\n", "registry.k8s.io/etcd:3.5.21-0\n");
        assertThat(err()).isEmpty();
        forget();
        assertThat(run("config", "images", "list", "--kubernetes-version", "1.2.3"))
                .isEqualTo(2);
        assertThat(run("config", "images", "list", "--kubernetes-version", "1.33.2", "-m", "kubeone.yaml"))
                .isEqualTo(2);
        assertThat(run("config", "images")).isEqualTo(2);
        assertThat(err())
                .contains(
                        "Kubernetes 1.2.3 is not supported",
                        "cannot be combined with --manifest",
                        "missing subcommand: expected list")
                .doesNotContain("kubeone.yaml:");
    }

    @Test
    void workerSetsArePrintedAsMachineControllerTakesThem() throws IOException {
        write("kubeone.yaml", CommandCase.MANIFEST.replace("none: {}", "aws: {}") + """
                loggingConfig: {containerLogMaxFiles: 9}
                dynamicWorkers:
                  - name: pool-a
                    replicas: 3
                    providerSpec:
                      annotations: {example.com/owner: team-a}
                      nodeAnnotations: {example.com/node: "yes"}
                      labels: {example.com/pool: a}
                      taints: [{key: dedicated, value: db, effect: NoSchedule}]
                      operatingSystem: ubuntu
                      cloudProviderSpec: {region: eu-west-3, accessKeyId: hunter2, tags: {owner: team-a}}
                  - name: pool-b
                    replicas: 0
                    providerSpec:
                      operatingSystem: flatcar
                      overwriteCloudConfig: file:/etc/kubeone/cloud-init.yaml
                      network: {cidr: 192.0.2.20/24, gateway: 192.0.2.1, dns: {servers: [192.0.2.53]}}
                      cloudProviderSpec: {region: eu-west-3}
                """);

        assertThat(run("config", "machinedeployments")).isZero();
        Golden.check("machinedeployments.txt", out());
        assertThat(err())
                .contains("These objects are applied automatically")
                .contains("dynamicWorkers[0].providerSpec.cloudProviderSpec.accessKeyId is a secret")
                .contains("dynamicWorkers[1].providerSpec.overwriteCloudConfig is a secret or a secret reference")
                .doesNotContain("hunter2");
        forget();
        assertThat(run("config", "machinedeployments", "-o", "json")).isZero();
        assertThat(new ObjectMapper()
                        .readTree(out())
                        .at("/1/spec/strategy/rollingUpdate/maxSurge")
                        .asInt())
                .isZero();
    }

    @Test
    void withoutWorkerSetsThereIsNothingToPrint() throws IOException {
        write("kubeone.yaml", CommandCase.MANIFEST);

        assertThat(run("config", "machinedeployments")).isZero();
        assertThat(out()).isEmpty();
        assertThat(err()).contains("there is nothing to print");
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(folder.resolve(name), text);
    }

    private int run(String... arguments) {
        var console = new ConsoleContext(
                new PrintStream(out, true, UTF_8),
                new PrintStream(err, true, UTF_8),
                new BufferedReader(new StringReader("")),
                false,
                false,
                Map.of(),
                folder,
                Clock.systemUTC());
        var code = Program.run(arguments, console, (flags, purpose) -> {
            throw new AssertionError("no server is asked");
        });
        System.out.println(String.join(" ", arguments) + " → " + code + "\n" + out() + err());
        return code;
    }

    private void forget() {
        out.reset();
        err.reset();
    }

    private String out() {
        return out.toString(UTF_8);
    }

    private String err() {
        return err.toString(UTF_8);
    }
}
