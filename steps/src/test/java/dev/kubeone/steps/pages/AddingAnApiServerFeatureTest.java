package dev.kubeone.steps.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.Slow;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code docs/contributing/adding-a-field.md}: an API server feature is one class, one index line and its manifest fields. */
@Slow
class AddingAnApiServerFeatureTest {
    private static final String PATH = "/etc/kubernetes/kubeone/tracing.yaml";

    @TempDir
    Path folder;

    @Test
    void theFeatureOfThePageReachesApiServersThatRunWithoutIt() throws Exception {
        var copy = new ScratchCopy(folder, page());
        copy.compile();

        assertThat(copy.seen(AddedApiServerFeature.class))
                .hasEntrySatisfying(
                        "reason",
                        reason -> assertThat(reason)
                                .contains("kube-apiserver's flag tracing-config-file is unset, not " + PATH)
                                .contains(PATH + " is missing"))
                .hasEntrySatisfying("file", file -> assertThat(file).contains("kind: TracingConfiguration"))
                .containsEntry("path", PATH)
                .hasEntrySatisfying(
                        "kubeadm",
                        config -> assertThat(config).contains("name: tracing-config-file", "hostPath: " + PATH))
                .hasEntrySatisfying("observed", paths -> assertThat(paths).contains(PATH));
    }

    @Test
    void itIsOneClassWithItsLineAndItsFields() throws Exception {
        assertThat(page().added()).containsOnlyKeys("steps/src/main/java/dev/kubeone/steps/apiserver/Tracing.java");
        assertThat(page().changed())
                .containsOnlyKeys(
                        "model/src/main/java/dev/kubeone/model/manifest/Features.java",
                        "steps/src/main/java/dev/kubeone/steps/apiserver/ApiServerFeatures.java");
    }

    private static Page page() throws Exception {
        return Page.part("adding-a-field.md", "A feature of the API server");
    }
}
