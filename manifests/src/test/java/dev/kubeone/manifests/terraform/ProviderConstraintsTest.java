package dev.kubeone.manifests.terraform;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.manifests.reference.ManifestExample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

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

    /**
     * A target pool member handles the load balancer's address locally, so only the first control plane node may be a
     * member during installation.
     */
    @Test
    void theGceTargetPoolHasOneMemberUntilTheClusterIsInstalled() throws IOException {
        assertThat(values("instances", gce("main.tf")))
                .singleElement()
                .asString()
                .startsWith("slice(google_compute_instance.control_plane[*].self_link, 0, min(var.api_pool_size,");
        assertThat(gce("variables.tf")).containsPattern("variable \"api_pool_size\" \\{[^}]*default += 1\\n");
        assertThat(gce("README.md"))
                .containsSubsequence("kubeone-client apply", "api_pool_size = 3", "terraform apply");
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

    private static String gce(String file) throws IOException {
        return Files.readString(DOCS.resolve("examples/terraform/gce").resolve(file));
    }

    private static List<String> values(String attribute, String text) {
        return found(Pattern.compile("(?m)^ +" + attribute + " += (.+)$"), text);
    }

    private static List<String> found(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }
}
