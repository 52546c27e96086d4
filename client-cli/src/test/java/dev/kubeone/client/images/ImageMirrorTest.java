package dev.kubeone.client.images;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.manifests.images.ImageCopy;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.testing.DevServer;
import dev.kubeone.testing.SeparateJvm;
import dev.kubeone.testing.TinyProxy;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageMirrorTest {
    /** Runs in a JVM of its own, because the mirror changes the JVM's default proxy. */
    static final class Client {
        private Client() {}

        public static void main(String[] images) {
            try {
                new ImageMirror(false).copy(new ImageCopy(images[0], images[0] + "-copy", null));
            } catch (OperatorException e) {
                System.out.println(e.getMessage());
            }
        }
    }

    @Test
    void usesTheProxyAndReportsThatItCannotAuthenticateToIt(@TempDir Path folder) throws Exception {
        try (var proxy = new TinyProxy(folder)) {
            var registry = TinyProxy.TARGET + ":" + DevServer.freePort();

            var output =
                    SeparateJvm.run(folder, Map.of("HTTPS_PROXY", proxy.url()), Client.class, registry + "/pause:1");

            assertThat(proxy.requests()).containsOnly("CONNECT " + registry + " HTTP/1.1");
            assertThat(output).contains("the proxy requires a password (HTTP 407), which this command cannot send");
        }
    }
}
