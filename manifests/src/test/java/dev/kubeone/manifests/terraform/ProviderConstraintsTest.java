package dev.kubeone.manifests.terraform;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.manifests.reference.ManifestExample;
import dev.kubeone.model.manifest.ApiEndpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The examples meet requirements of their providers that {@code terraform validate} does not check. */
class ProviderConstraintsTest {
    private static final Path DOCS = Path.of("../docs");

    /** https://docs.hetzner.cloud/changelog#2025-10-16-server-types-deprecated, and the generation before. */
    private static final Pattern RETIRED_HETZNER_TYPE = Pattern.compile("\\b(cx[1-5][12]|cpx[1-5]1)\\b");

    @Test
    void noDocumentOrdersARetiredHetznerServerType() throws IOException {
        try (var files = Files.walk(DOCS)) {
            for (var file : files.filter(path -> path.toString().matches(".*[.](md|yaml|json|tf|tfvars)"))
                    .toList()) {
                assertThat(found(RETIRED_HETZNER_TYPE, Files.readString(file)))
                        .as(file.toString())
                        .isEmpty();
            }
        }
        assertThat(found(RETIRED_HETZNER_TYPE, ManifestExample.full())).isEmpty();
    }

    /** See {@code computeHostTags} in kubernetes/cloud-provider-gcp. */
    @Test
    void everyGceInstanceHasATagThatIsAPrefixOfItsName() throws IOException {
        var main = gce("main.tf");
        var instance = main.substring(main.indexOf("resource \"google_compute_instance\""));

        assertThat(values("instance_tags", main)).singleElement().asString().contains("var.cluster_name");
        assertThat(values("name", instance).get(0)).startsWith("\"${var.cluster_name}");
        assertThat(values("tags", instance)).containsExactly("local.instance_tags");
        assertThat(gce("output.tf")).contains("\"${var.cluster_name}-pool1\" = {");
        assertThat(values("tags", gce("output.tf"))).containsExactly("local.instance_tags");
    }

    /** One more interval allows for the first check, and for the balancer to act. */
    @ParameterizedTest
    @CsvSource({
        "aws,interval,unhealthy_threshold",
        "azure,interval_in_seconds,probe_threshold",
        "digitalocean,check_interval_seconds,unhealthy_threshold",
        "gce,check_interval_sec,unhealthy_threshold",
        "hetzner,interval,retries",
        "openstack,delay,max_retries_down"
    })
    void theShutdownDelayOutlastsAReadinessCheck(String provider, String interval, String failures) throws IOException {
        var main = read(provider, "main.tf");
        var seconds = Integer.parseInt(values(interval, main).get(0))
                * (Integer.parseInt(values(failures, main).get(0)) + 1);

        assertThat(values("\\w*path", main)).containsExactly("\"/readyz\"");
        assertThat(new ApiEndpoint("api", 6443, List.of(), "", null, null).shutdownDelaySecondsOn(provider))
                .isGreaterThan(seconds);
    }

    @ParameterizedTest
    @ValueSource(strings = {"aws", "azure"})
    void securityGroupsLeaveRoomForTheRulesOfServices(String provider) throws IOException {
        assertThat(read(provider, "main.tf")).doesNotContainPattern("(ingress|egress|security_rule) \\{");
    }

    @ParameterizedTest
    @CsvSource({
        "aws,ami",
        "azure,source_image_reference",
        "digitalocean,image",
        "gce,image",
        "hetzner,image",
        "openstack,image_id",
        "vsphere,clone"
    })
    void aNewImageDoesNotReplaceTheControlPlanes(String provider, String attribute) throws IOException {
        assertThat(values("ignore_changes", read(provider, "main.tf")))
                .singleElement()
                .asString()
                .contains(attribute);
    }

    @ParameterizedTest
    @ValueSource(strings = {"aws", "azure", "digitalocean", "gce", "hetzner", "openstack"})
    void theReadmeSetsEveryRequiredVariable(String provider) throws IOException {
        var required =
                found(Pattern.compile("variable \"(\\w+)\" \\{(?![^}]*\\n  default )"), read(provider, "variables.tf"));

        assertThat(found(Pattern.compile("-var (\\w+)="), read(provider, "README.md")))
                .hasSameElementsAs(required);
    }

    @Test
    void workerMachinesShareTheFirewallAndTheNetworkOfTheControlPlanes() throws IOException {
        assertThat(values("label_selector", read("hetzner", "main.tf")))
                .containsExactly("\"kubeone_cluster_name=${var.cluster_name}\"");
        assertThat(values("labels", read("hetzner", "main.tf")))
                .containsExactly("{ kubeone_cluster_name = var.cluster_name }", "local.labels");
        assertThat(read("hetzner", "output.tf")).contains("merge(local.labels");
        assertThat(values("vpc_uuid", read("digitalocean", "main.tf"))).isEmpty();
        assertThat(read("digitalocean", "main.tf"))
                .containsPattern("\"digitalocean_firewall\".*\\n.*\\n.*digitalocean_tag.worker");
        assertThat(values("tags", read("digitalocean", "output.tf"))).containsExactly("[digitalocean_tag.worker.name]");
    }

    private static String gce(String file) throws IOException {
        return read("gce", file);
    }

    private static String read(String provider, String file) throws IOException {
        return Files.readString(
                DOCS.resolve("examples/terraform").resolve(provider).resolve(file));
    }

    private static List<String> values(String attribute, String text) {
        return found(Pattern.compile("(?m)^ +" + attribute + " += (.+)$"), text);
    }

    private static List<String> found(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }
}
