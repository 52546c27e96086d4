package dev.kubeone.activities.bundle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.kubeone.catalog.os.BundleSystem;
import dev.kubeone.manifests.bundle.Blob;
import dev.kubeone.manifests.bundle.BlobDirectory;
import dev.kubeone.manifests.bundle.BundleContents;
import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.manifest.PackageSources;
import dev.kubeone.transfer.http.Http;
import io.airlift.compress.zstd.ZstdOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.bouncycastle.bcpg.HashAlgorithmTags;
import org.bouncycastle.bcpg.PublicKeyAlgorithmTags;
import org.bouncycastle.openpgp.PGPException;
import org.bouncycastle.openpgp.PGPKeyPair;
import org.bouncycastle.openpgp.PGPSignature;
import org.bouncycastle.openpgp.PGPSignatureGenerator;
import org.bouncycastle.openpgp.operator.bc.BcPGPContentSignerBuilder;
import org.bouncycastle.openpgp.operator.bc.BcPGPKeyPairGeneratorProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SystemPackageFilesTest {
    private static final PGPKeyPair KEY = key();
    private static final String DEB = "/v1.36/deb/";
    private static final String RPM = "/rhel/9/x86_64/stable/";

    private final Map<String, byte[]> served = new ConcurrentHashMap<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private HttpServer server;

    @TempDir
    Path directory;

    @BeforeEach
    void serve() throws Exception {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                var path = exchange.getRequestURI().getPath();
                requests.add(path);
                exchange.sendResponseHeaders(served.containsKey(path) ? 200 : 404, 0);
                exchange.getResponseBody().write(served.getOrDefault(path, new byte[0]));
            }
        });
        server.start();
        var index = String.join(
                "\n",
                deb("kubeadm", "1.36.3-1.1", "amd64"),
                deb("kubeadm", "1.36.30-1.1", "amd64"),
                deb("kubectl", "1.36.3-1.1", "amd64"),
                deb("kubelet", "1.36.3-1.1", "amd64"),
                deb("kubelet", "1.36.3-2.1", "arm64"),
                deb("kubernetes-cni", "1.9.1-1.1", "amd64"),
                deb("kubernetes-cni", "1.10.0-1.1", "amd64"));
        served.put(DEB + "Packages", bytes(index));
        sign(DEB + "Release", ".gpg", "SHA256:\n " + Sha256.hex(index) + " " + index.length() + " Packages\n", KEY);
        served.put(DEB + "Release.key", KEY.getPublicKey().getEncoded());
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private String deb(String name, String version, String architecture) {
        var file = name + "_" + version + "_" + architecture + ".deb";
        served.put(DEB + file, bytes(file));
        return "Package: %s\nVersion: %s\nArchitecture: %s\nDepends: iptables (>= 1.4) | nftables, kubernetes-cni (>= 1.2), perl:any\nFilename: ./%s\nSize: %d\nSHA256: %s\n"
                .formatted(name, version, architecture, file, file.length(), Sha256.hex(file));
    }

    private SystemPackageFiles files(String system) {
        var url = "http://127.0.0.1:" + server.getAddress().getPort();
        var sources = new PackageSources(
                new PackageSources.Kubernetes(PackageSources.Method.auto, url, ""),
                new PackageSources.ContainerdPackages(url, "2.2"),
                new PackageSources.CniPlugins(""),
                null);
        return new SystemPackageFiles(
                Http.of(Map.of()),
                sources,
                BundleSystem.parse(system).orElseThrow(),
                "amd64",
                new BlobDirectory(directory),
                line -> {});
    }

    private List<BundleContents.Item> kubernetes() {
        return files("debian-bookworm").kubernetes("1.36.3");
    }

    @Test
    void selectsTheVersionAndTheNewestPluginsAndDownloadsThemOnce() {
        assertThat(kubernetes())
                .extracting(BundleContents.Item::name)
                .containsExactly(
                        "kubeadm_1.36.3-1.1_amd64.deb",
                        "kubectl_1.36.3-1.1_amd64.deb",
                        "kubelet_1.36.3-1.1_amd64.deb",
                        "kubernetes-cni_1.10.0-1.1_amd64.deb");
        assertThat(kubernetes().get(2).requires()).containsExactly("iptables|nftables", "perl");
        assertThat(requests).filteredOn(path -> path.endsWith(".deb")).hasSize(4);
    }

    @Test
    void refusesAnAlteredPackageIndexOrRelease() {
        served.put(DEB + "kubelet_1.36.3-1.1_amd64.deb", bytes("altered"));
        assertThatThrownBy(this::kubernetes).hasMessageContaining("the content has the digest");

        served.put(DEB + "Packages", bytes("altered"));
        assertThatThrownBy(this::kubernetes)
                .hasMessageContaining("Packages does not match the digest in the signed index");

        served.put(DEB + "Release", bytes("altered"));
        assertThatThrownBy(this::kubernetes).hasMessageContaining("Release has no valid signature");
    }

    @Test
    void refusesTheSignatureOfAnotherKeyAndAMissingOne() throws Exception {
        sign(DEB + "Release", ".gpg", new String(served.get(DEB + "Release"), StandardCharsets.UTF_8), key());
        assertThatThrownBy(this::kubernetes).hasMessageContaining("Release has no valid signature");

        served.remove(DEB + "Release.gpg");
        assertThatThrownBy(this::kubernetes).hasMessageContaining("Release.gpg returned HTTP 404");
    }

    @Test
    void namesAVersionThatTheRepositoryLacks() {
        assertThatThrownBy(() -> files("debian-bookworm").kubernetes("1.36.4"))
                .hasMessageContaining("the repository has no kubeadm 1.36.4 for amd64");
    }

    @Test
    void readsAnRpmRepositoryWithZstandardAndSha512() throws Exception {
        served.put(RPM + "Packages/containerd.io.rpm", bytes("rpm"));
        var primary = new ByteArrayOutputStream();
        try (var out = new ZstdOutputStream(primary)) {
            out.write(bytes("""
                    <metadata><package><name>containerd.io</name><arch>x86_64</arch><version epoch="0" ver="2.2.1" rel="1.el9"/>
                    <checksum type="sha512">%s</checksum><size package="3"/><location href="Packages/containerd.io.rpm"/><format><rpm:requires>
                    <rpm:entry name="/bin/sh"/><rpm:entry name="container-selinux"/><rpm:entry name="libc.so.6()(64bit)"/>
                    </rpm:requires></format></package></metadata>
                    """.formatted(HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-512").digest(bytes("rpm"))))));
        }
        served.put(RPM + "repodata/primary.xml.zst", primary.toByteArray());
        sign(
                RPM + "repodata/repomd.xml",
                ".asc",
                "<repomd><data type='primary'><checksum type='sha256'>" + Sha256.hex(primary.toByteArray())
                        + "</checksum><location href='repodata/primary.xml.zst'/></data></repomd>",
                KEY);
        served.put("/rhel/gpg", KEY.getPublicKey().getEncoded());

        assertThat(files("rocky-9").containerd())
                .containsExactly(new BundleContents.Item(
                        BundleContents.Kind.containerd,
                        "containerd.io.rpm",
                        "rocky-9",
                        "amd64",
                        "2.2.1-1.el9",
                        Blob.of(Sha256.hex("rpm"), 3),
                        List.of("container-selinux")));
    }

    @Test
    void takesTheUsersPackagesOfItsArchitecture(@TempDir Path packages) throws IOException {
        assertThatThrownBy(() -> files("rocky-9").distribution(packages)).hasMessageContaining("has no .rpm file");
        for (var name : List.of("a-1.x86_64.rpm", "a-1.aarch64.rpm", "b-1.noarch.rpm", "c_1_amd64.deb")) {
            Files.writeString(packages.resolve(name), name);
        }

        assertThat(files("rocky-9").distribution(packages))
                .extracting(BundleContents.Item::name)
                .containsExactly("a-1.x86_64.rpm", "b-1.noarch.rpm");
    }

    private void sign(String path, String suffix, String text, PGPKeyPair key) throws Exception {
        var generator = new PGPSignatureGenerator(
                new BcPGPContentSignerBuilder(PublicKeyAlgorithmTags.EDDSA_LEGACY, HashAlgorithmTags.SHA256),
                key.getPublicKey());
        generator.init(PGPSignature.BINARY_DOCUMENT, key.getPrivateKey());
        generator.update(bytes(text));
        served.put(path, bytes(text));
        served.put(path + suffix, generator.generate().getEncoded());
    }

    private static PGPKeyPair key() {
        try {
            return new BcPGPKeyPairGeneratorProvider()
                    .get(4, Date.from(Instant.EPOCH))
                    .generateLegacyEd25519KeyPair();
        } catch (PGPException e) {
            throw new IllegalStateException(e);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
