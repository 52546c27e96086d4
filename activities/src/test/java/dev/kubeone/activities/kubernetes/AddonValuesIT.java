package dev.kubeone.activities.kubernetes;

import static dev.kubeone.activities.kubernetes.AddonCluster.Wanted.NOTHING;
import static dev.kubeone.activities.kubernetes.ExampleObjects.object;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.testing.NeedsLab;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a real API server returns about a user's addon reaches plans and failures without its values. */
@NeedsLab
class AddonValuesIT {

    private static AddonCluster.Wanted addon(String rest) {
        return NOTHING.addon("shop", object("v1", "ConfigMap", "default", "settings", rest));
    }

    @Test
    void neitherADifferenceNorARefusalQuotesAValue(@TempDir Path folder) throws IOException {
        try (var cluster = new AddonCluster(folder)) {
            cluster.apply(addon("data: {color: mark3r-old, size: '1'}"));

            assertThat(cluster.plan(addon("data: {color: mark3r-new, size: '2'}"))
                            .reasons())
                    .contains("data.color is [not shown]", "data.size is 1")
                    .doesNotContain("mark3r");

            var refused = cluster.plan(addon("  labels: {color: 'mark3r is no label'}"));
            assertThat(refused.reasons()).contains("metadata.labels").doesNotContain("mark3r");
            assertThatThrownBy(() -> cluster.apply(refused))
                    .hasMessageContaining("metadata.labels")
                    .hasMessageNotContaining("mark3r");
        }
    }
}
