package dev.kubeone.client.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.kubeone.client.Samples;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how commands load manifests: errors, warnings, sources and the output of the config commands. */
final class ManifestCommandsTest extends CommandCase {
    @Test
    void reportsAllManifestErrorsAtOnceOffline() throws IOException {
        var bad = MANIFEST.replace("1.34.4", "banana").replace("hostname: w-1", "hostnam: w-1");
        Files.writeString(folder.resolve("kubeone.yaml"), bad);

        assertThat(run("start-install", "-y")).isEqualTo(15);

        assertThat(err()).contains("kubeone.yaml:5:", "kubeone.yaml:21:", "Did you mean hostname?", "2 problems");
        forget();
        assertThat(run("validate", "-o", "json")).isEqualTo(15);
        assertThat(json().get("valid").asBoolean()).isFalse();
        assertThat(json().get("problems")).hasSize(2);
    }

    @Test
    void terraformOutputOverlaysTheManifest() throws IOException {
        var outputs = """
                {"kubeone_hosts": {"value": {"control_plane": {
                  "cluster_name": "blue", "public_address": ["192.0.2.31", "https://192.0.2.32"]}}}}
                """;
        Files.writeString(folder.resolve("tf.json"), outputs);

        assertThat(run("validate", "-t", "tf.json", "-o", "json")).isEqualTo(15);
        assertThat(json().at("/problems/0/path").asText())
                .isEqualTo("terraform output kubeone_hosts.value.control_plane.public_address[1]");

        forget();
        Files.writeString(folder.resolve("tf.json"), outputs.replace("https://", ""));
        cluster.plans(Samples.plan());
        assertThat(run("plan", "-t", "tf.json")).isZero();
        assertThat(err()).contains("is overridden by the control plane hosts in the Terraform output");
    }

    @Test
    void aRefusedManifestHasNoWarningAboutTerraformOutputThatWasNotGiven() throws IOException {
        Files.writeString(folder.resolve("kubeone.yaml"), MANIFEST + "packageSources: {bundel: {}}\n");

        assertThat(run("bundle", "create")).isEqualTo(15);
        assertThat(err()).contains("bundel", "has 1 problem").doesNotContain("Terraform");
    }

    @Test
    void reportsUnusedNamesInACredentialsFile() throws IOException {
        Files.writeString(folder.resolve("credentials.yaml"), """
                HCLOUD_TOKNE: mark3r-1
                CCM_HCLOUD_TOKEN: mark3r-2
                addonParams: "a: {b: mark3r-3}"
                AWS_PROFILE: mark3r-4
                """);
        Files.writeString(folder.resolve("kubeone.yaml"), MANIFEST.replace("none: {}", "hetzner: {}"));
        cluster.plans(Samples.plan());

        assertThat(run("plan", "-c", "credentials.yaml")).as(err()).isEqualTo(0);

        assertThat(err())
                .contains("\"HCLOUD_TOKNE\" is not used. Did you mean HCLOUD_TOKEN?")
                .contains("\"AWS_PROFILE\" is not used: it can only be set in the environment")
                .doesNotContain("CCM_HCLOUD_TOKEN\" is", "mark3r");
    }

    @Test
    void rejectsAnEndlessDeviceAsManifest() {
        assertThat(run("validate", "-m", "/dev/zero")).isEqualTo(15);
        assertThat(err()).contains("larger than 3 MB").doesNotContain("-m FILE");
        forget();
        assertThat(run("validate", "-c", "/dev/zero")).isEqualTo(15);
        assertThat(err()).contains("larger than 1 MB");
        forget();
        assertThat(run("validate", "-t", "/dev/zero")).isEqualTo(15);
        assertThat(err()).contains("larger than 64 MB");
    }

    @Test
    void reportsAnInvalidCredentialsFileWithoutValues() throws IOException {
        Files.writeString(folder.resolve("credentials.yaml"), "HCLOUD_TOKEN: {token: marker-4a1e}\n");

        assertThat(run("plan", "-c", "credentials.yaml")).isEqualTo(15);

        assertThat(err()).contains("HCLOUD_TOKEN: expected a string").doesNotContain("marker-4a1e");
    }

    @Test
    void rejectsAnInvalidPublicKeyBeforeAnythingStarts() throws IOException {
        Files.writeString(folder.resolve("kubeone.yaml"), MANIFEST + """
                containerRuntime:
                  containerd:
                    registries:
                      registry.example.com:
                        auth: {identityToken: marker-4a1e}
                """);
        Files.writeString(folder.resolve("key.json"), "{}");

        assertThat(run("plan", "--worker-key", "key.json")).isEqualTo(15);

        assertThat(err()).contains("--worker-key").doesNotContain("marker-4a1e");
    }

    @Test
    void warnsAboutUnimplementedFields() throws IOException {
        Files.writeString(
                folder.resolve("kubeone.yaml"),
                MANIFEST.replace("none: {}", "equinixmetal: {}") + "machineController: {deploy: false}\n");

        assertThat(run("validate")).isZero();
        assertThat(out()).contains("warning: ", "cloudProvider.equinixmetal is not implemented in this version: ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "hetzner: {networkID: net, controlPlane: {}}",
                "aws: {region: eu-west-3, controlPlane: {loadBalancer: {name: a, internal: true, securityGroupIDs: [sg-1], tags: {a: b}}}}"
            })
    void controlPlaneMachinesPassValidationButAreRefusedByAPlan(String provider) throws IOException {
        var manifest = MANIFEST.replace("none: {}", provider)
                .replaceFirst(
                        "(?s)controlPlane:\\R.*staticWorkers", "controlPlane: {nodeSets: [{name: cp}]}\nstaticWorkers");
        Files.writeString(folder.resolve("kubeone.yaml"), manifest);

        assertThat(run("validate")).isZero();
        assertThat(run("plan")).isEqualTo(15);
        assertThat(err()).contains("cannot provision machines for controlPlane.nodeSets", "config import");
    }

    @Test
    void aPrintedManifestIsValid() throws IOException {
        assertThat(run("config", "print")).isZero();
        Files.writeString(folder.resolve("printed.yaml"), out());
        assertThat(run("validate", "-m", "printed.yaml")).isZero();
        assertThat(run("config", "print", "--full")).isZero();
        assertThat(out()).contains("#helmReleases:");
    }

    @Test
    void theSchemaIsJson() throws IOException {
        assertThat(run("config", "schema")).isZero();
        assertThat(new ObjectMapper().readTree(out()).path("properties").has("helmReleases"))
                .isTrue();
    }

    @Test
    void configAloneNamesItsCommands() {
        assertThat(run("config")).isEqualTo(2);
        assertThat(err()).contains("print", "schema");
    }

    @Test
    void reportsAMissingManifest() {
        assertThat(run("validate", "-m", "none.yaml")).isEqualTo(15);
        assertThat(err())
                .isEqualTo("error: none.yaml: read the manifest: no such file → specify the manifest with -m FILE\n");
    }
}
