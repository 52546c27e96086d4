package dev.kubeone.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program that follows the Java guide of the previous release must still compile. {@code JavaGuideIT} runs the current one. */
class ReleasedJavaGuideTest {
    /** What the guide names outside its program. */
    private static final String MENTIONED = """
            class Mentioned {
                void use(KubeOneClient client, dev.kubeone.client.run.RunReference run, dev.kubeone.model.messages.DecisionRequest request) {
                    try {
                        client.runs().decisions(run).decide("retry", request);
                    } catch (dev.kubeone.manifests.loading.ManifestRefusedException | dev.kubeone.client.run.ClusterHeldException refused) {
                        System.err.println(refused.getMessage());
                    } catch (dev.kubeone.model.failure.OperatorException failed) {
                        System.exit(failed.failure().kind().exitCode());
                    }
                }
            }
            """;

    @Test
    void itsProgramCompiles(@TempDir Path directory) throws IOException {
        var program = Files.readString(Path.of("src/test/resources/released/java.txt"))
                .split("```java\n")[1]
                .split("```")[0];
        var source = Files.writeString(directory.resolve("Apply.java"), program + MENTIONED);
        var errors = new ByteArrayOutputStream();
        var code = ToolProvider.getSystemJavaCompiler()
                .run(null, null, errors, "-proc:none", "-cp", System.getProperty("java.class.path"), source.toString());
        assertThat(code).as(errors.toString(StandardCharsets.UTF_8)).isZero();
    }
}
