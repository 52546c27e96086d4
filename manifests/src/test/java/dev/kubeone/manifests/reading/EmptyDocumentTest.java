package dev.kubeone.manifests.reading;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class EmptyDocumentTest {
    @Test
    void ignoresTrailingDocumentSeparator() {
        var text = """
                apiVersion: kubeone.k8c.io/v1beta2
                kind: KubeOneCluster
                name: demo
                versions: {kubernetes: 1.34.4}
                cloudProvider: {none: {}}
                controlPlane: {hosts: [{publicAddress: 203.0.113.11}]}
                ---
                """;

        assertThat(ManifestReader.of(text.getBytes(StandardCharsets.UTF_8))
                        .read()
                        .problems())
                .isEmpty();
    }
}
