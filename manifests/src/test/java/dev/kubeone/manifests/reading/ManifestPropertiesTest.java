package dev.kubeone.manifests.reading;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.manifests.bundle.BundleOrder;
import dev.kubeone.manifests.fields.ClusterDefaults;
import dev.kubeone.manifests.generated.GeneratedManifests;
import dev.kubeone.manifests.writing.ManifestWriter;
import dev.kubeone.model.json.Json;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.stored.StoredJson;
import dev.kubeone.testing.Seeds;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ManifestPropertiesTest {
    private static final YAMLMapper YAML = YAMLMapper.builder()
            .disable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
            .defaultPropertyInclusion(
                    JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, JsonInclude.Include.NON_NULL))
            .build();

    /** Generates a manifest from blocks of existing manifests or from the field tables. */
    private static String goodManifest(Random random) {
        String text = random.nextBoolean() ? Blends.blend(random) : GeneratedManifests.text(random);
        return ManifestReader.of(text).named("f").read().good() ? text : goodManifest(random);
    }

    @Test
    void defaultingIsIdempotent() {
        Seeds.check(500, ManifestPropertiesTest::goodManifest, text -> {
            KubeOneCluster once = ManifestReader.of(text).named("f").read().manifest();

            assertThat(ClusterDefaults.filled(once, KubernetesReleases.bundled()))
                    .isEqualTo(once);
        });
    }

    @Test
    void aManifestThatIsWrittenAndReadAgainIsTheSame() {
        Seeds.check(500, ManifestPropertiesTest::goodManifest, text -> {
            KubeOneCluster first = ManifestReader.of(text).named("f").read().manifest();
            // The writer masks secrets, but only it keeps a feature unset.
            ObjectNode data = YAML.valueToTree(first);
            var features = ManifestWriter.tree(first).path("features");
            data.withObject("/features").set("nodeLocalDNS", features.get("nodeLocalDNS"));
            data.withObject("/features/encryptionProviders")
                    .set("enable", features.path("encryptionProviders").get("enable"));
            data.withObject("/features/encryptionProviders").remove("explicit");

            ReadResult again =
                    ManifestReader.of(YAML.writeValueAsString(data)).named("f").read();

            assertThat(again.problems()).isEmpty();
            assertThat(again.manifest()).isEqualTo(first);
        });
    }

    @Test
    void manifestRoundTripsAsJson() {
        Seeds.check(500, ManifestPropertiesTest::goodManifest, text -> {
            var json = Json.MAPPER.copy().registerModule(new StoredJson());
            KubeOneCluster first = ManifestReader.of(text).named("f").read().manifest();

            assertThat(json.readValue(json.writeValueAsString(first), KubeOneCluster.class))
                    .isEqualTo(first);
        });
    }

    @Test
    void manifestReachesTheProcessThatCreatesABundle() {
        Seeds.check(100, ManifestPropertiesTest::goodManifest, text -> {
            var order = new BundleOrder(
                    ManifestReader.of(text).named("f").read().manifest(), FileBundle.EMPTY, "", "blobs");
            var pipe = new ByteArrayOutputStream();
            order.write(pipe);

            assertThat(BundleOrder.read(new ByteArrayInputStream(pipe.toByteArray())))
                    .isEqualTo(order);
        });
    }
}
