package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.Program.Ended;
import dev.kubeone.testing.Tier;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Copies images between repositories of a real registry. The lab's registry substitutes for all public registries. */
@OnLabHosts
@Tag(Tier.NIGHTLY)
class MirrorImagesE2E {
    private static final String REGISTRY = "127.0.0.1:" + System.getenv().getOrDefault("LAB_REGISTRY_PORT", "5000");

    private static final String INDEX = "application/vnd.oci.image.index.v1+json";
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    @TempDir
    private Path folder;

    @Test
    void aRegistryGetsWhatAClusterPullsWithTheSameDigestsAndOnce() throws Exception {
        Program.run(Map.of(), Checkout.LAB.toString(), "serve", "up").mustSucceed();
        var pause = head("pause", "3.10.1", INDEX);
        var manifest = write();
        var place = "copies-" + ProcessHandle.current().pid();

        var first = mirror(manifest, place).mustSucceed();

        assertThat(first.output())
                .contains("copied " + REGISTRY + "/" + place + "/kube-apiserver:v1.34.3")
                .contains("copied " + REGISTRY + "/" + place + "/library/busybox:1.35")
                .contains(" copied, 0 already present, 0 failed");

        assertThat(digest(head(place + "/pause", "3.10.1", INDEX))).isEqualTo(digest(pause));
        assertThat(mirror(manifest, place).mustSucceed().output()).contains("0 copied, ");
    }

    private Path write() throws IOException {
        Files.createDirectories(folder.resolve("addons"));
        Files.writeString(folder.resolve("addons/pod.yaml"), """
                apiVersion: v1
                kind: Pod
                metadata: {name: one, namespace: default}
                spec: {containers: [{name: one, image: '{{ Registry "registry.k8s.io" }}/library/busybox:1.35'}]}
                """);
        Files.createDirectories(folder.resolve(".config/containers"));
        Files.writeString(folder.resolve(".config/containers/registries.conf"), """
                [[registry]]
                prefix = "registry.k8s.io"
                location = "%1$s"
                [[registry]]
                location = "%1$s"
                insecure = true
                """.formatted(REGISTRY));
        return Files.writeString(folder.resolve("kubeone.yaml"), """
                apiVersion: kubeone.k8c.io/v1beta2
                kind: KubeOneCluster
                name: copies
                versions: {kubernetes: 1.34.3}
                cloudProvider: {none: {}}
                clusterNetwork: {cni: {external: {}}}
                features: {nodeLocalDNS: {deploy: false}}
                controlPlane: {hosts: [{publicAddress: 203.0.113.11}]}
                addons: {path: ./addons}
                """);
    }

    private Ended mirror(Path manifest, String place) {
        return Program.run(
                Map.of("HOME", folder.toString()),
                Checkout.CLIENT.toString(),
                "mirror-images",
                REGISTRY + "/" + place,
                "-m",
                manifest.toString(),
                "--insecure");
    }

    private static HttpRequest.Builder request(String repository, String tag) {
        return HttpRequest.newBuilder(URI.create("http://" + REGISTRY + "/v2/" + repository + "/manifests/" + tag));
    }

    private static HttpResponse<String> head(String repository, String tag, String type) throws Exception {
        return send(request(repository, tag).header("Accept", type).method("HEAD", BodyPublishers.noBody()));
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return HTTP.send(request.build(), BodyHandlers.ofString());
    }

    private static String digest(HttpResponse<String> answer) {
        return answer.headers().firstValue("Docker-Content-Digest").orElseThrow();
    }
}
