package dev.kubeone.client.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.client.Samples;
import dev.kubeone.client.run.Kubeconfigs;
import dev.kubeone.model.manifest.HostConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the requests of single-node. The activities are scripted, so nothing runs on this machine. */
final class SingleNodeCommandTest extends CommandCase {

    @Test
    void needsNoManifest() throws IOException {
        Files.delete(folder.resolve("kubeone.yaml"));

        assertThat(inLocalMode("--kubernetes-version", "1.35.4", "--apiendpoint", "api.example.com"))
                .isZero();

        var manifest = new Kubeconfigs(server()).manifestOf("local");
        assertThat(manifest.versions().kubernetes()).isEqualTo("1.35.4");
        assertThat(manifest.apiEndpoint().host()).isEqualTo("api.example.com");
        assertThat(manifest.leader().local()).isTrue();
    }

    @Test
    void aManifestTakesPrecedenceOverTheVersionFlag() {
        assertThat(inLocalMode("--kubernetes-version", "1.35.4")).isZero();

        var manifest = new Kubeconfigs(server()).manifestOf("local");
        assertThat(manifest.versions().kubernetes()).isEqualTo("1.34.4");
        assertThat(manifest.hosts()).singleElement().matches(HostConfig::local);
        assertThat(err()).contains("--kubernetes-version is ignored");
    }

    @Test
    void aMissingManifestThatWasNamedIsAnError() {
        assertThat(inLocalMode("-m", "missing.yaml")).isEqualTo(15);
    }

    @Test
    void refusesASharedServer() {
        assertThat(run("single-node", "-y", "--node-address", "192.0.2.5")).isEqualTo(2);

        assertThat(err()).contains("use local mode");
    }

    private int inLocalMode(String... flags) {
        cluster.plans(Samples.reset());
        var words = Stream.concat(Stream.of("single-node", "-y", "--node-address", "192.0.2.5"), Stream.of(flags));
        return Program.run(
                words.toArray(String[]::new),
                console(),
                (server, purpose) -> server().inLocalMode(new ScriptedLocalWorkers(cluster)));
    }
}
