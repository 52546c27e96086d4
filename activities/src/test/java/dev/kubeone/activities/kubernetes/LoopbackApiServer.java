package dev.kubeone.activities.kubernetes;

import dev.kubeone.testing.DevServer;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.TreeSet;
import org.awaitility.Awaitility;

/**
 * Runs a real API server and etcd on loopback, using binaries from the lab's mirror. There are no nodes or controllers.
 */
public final class LoopbackApiServer implements AutoCloseable {
    /** The version that the lab's mirror always contains. */
    public static final String RELEASE = "1.34.3";

    private static final String TOKEN = "token-of-a-test";
    private static final String LOCAL = "http://127.0.0.1:";

    private final Path folder;
    private final int port = DevServer.freePort();
    private final List<Process> processes = new ArrayList<>();

    /**
     * @param release version with a leading v
     * @param folder a dedicated directory for all data
     */
    public LoopbackApiServer(String release, Path folder) throws IOException {
        this.folder = folder;
        var etcd = DevServer.freePort();
        var peers = DevServer.freePort();
        start(
                program("build", "etcd-v3*", "etcd"),
                "--data-dir=" + folder.resolve("etcd"),
                "--listen-client-urls=" + LOCAL + etcd,
                "--advertise-client-urls=" + LOCAL + etcd,
                "--listen-peer-urls=" + LOCAL + peers,
                "--initial-advertise-peer-urls=" + LOCAL + peers,
                "--initial-cluster=default=" + LOCAL + peers);
        var key = serviceAccountKey();
        Files.writeString(folder.resolve("tokens.csv"), TOKEN + ",admin,admin,system:masters\n");
        start(
                program("release", release, "bin/linux/amd64/kube-apiserver"),
                "--etcd-servers=" + LOCAL + etcd,
                "--bind-address=127.0.0.1",
                "--advertise-address=127.0.0.1",
                "--endpoint-reconciler-type=none",
                "--secure-port=" + port,
                "--cert-dir=" + folder.resolve("certificates"),
                "--service-account-issuer=https://kubernetes",
                "--service-account-key-file=" + key,
                "--service-account-signing-key-file=" + key,
                "--token-auth-file=" + folder.resolve("tokens.csv"),
                "--service-cluster-ip-range=10.96.0.0/16",
                "--allow-privileged=true",
                "--disable-admission-plugins=ServiceAccount");
        try (var client = client()) {
            Awaitility.await("the API server").atMost(Duration.ofMinutes(1)).until(() -> answers(client));
        }
    }

    public KubernetesClient client() {
        return new KubernetesClientBuilder().withConfig(config()).build();
    }

    /** Returns the content of a kubeconfig for kubectl and kubeadm. */
    String kubeconfig() {
        return """
                apiVersion: v1
                kind: Config
                clusters: [{name: test, cluster: {server: "https://127.0.0.1:%d", certificate-authority: %s}}]
                users: [{name: test, user: {token: %s}}]
                contexts: [{name: test, context: {cluster: test, user: test}}]
                current-context: test
                """.formatted(port, folder.resolve("certificates/apiserver.crt"), TOKEN);
    }

    private Config config() {
        return new ConfigBuilder(Config.empty())
                .withMasterUrl("https://127.0.0.1:" + port)
                .withTrustCerts(true)
                .withOauthToken(TOKEN)
                .build();
    }

    /** The API server responds before it is ready, and creates its own Service only after that. */
    private static boolean answers(KubernetesClient client) {
        try {
            var service = client.services().inNamespace("default").withName("kubernetes");
            return client.namespaces().withName("kube-system").get() != null && service.get() != null;
        } catch (KubernetesClientException notYet) {
            return false;
        }
    }

    private void start(Path program, String... options) throws IOException {
        var command = new ArrayList<>(List.of(program.toString()));
        command.addAll(Arrays.asList(options));
        processes.add(new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(program.getFileName() + ".log").toFile())
                .start());
    }

    private static Path program(String part, String version, String file) throws IOException {
        var cache = Path.of(System.getenv().getOrDefault("LAB_CACHE", "/var/cache/kubeone-lab"));
        var newest = new TreeSet<Path>();
        try (var found = Files.newDirectoryStream(cache.resolve(part), version)) {
            found.forEach(newest::add);
        }
        if (!newest.isEmpty()) {
            return newest.last().resolve(file);
        }
        throw new IOException("the lab's mirror has no " + file + " of " + version + ": run lab/lab mirror");
    }

    private Path serviceAccountKey() throws IOException {
        try {
            var generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(2048);
            var key = generator.generateKeyPair().getPrivate().getEncoded();
            return Files.writeString(
                    folder.resolve("service-accounts.key"),
                    "-----BEGIN PRIVATE KEY-----\n" + Base64.getMimeEncoder().encodeToString(key)
                            + "\n-----END PRIVATE KEY-----\n");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has RSA", e);
        }
    }

    @Override
    public void close() {
        processes.forEach(Process::destroyForcibly);
        processes.forEach(process -> process.onExit().join());
    }
}
