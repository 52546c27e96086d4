package dev.kubeone.workflows.connection;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.kubeone.testing.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.Map;

/** A self-signed certificate that is valid for {@link #NAME}, but not for the loopback address. */
record ServerCertificate(Path certificate, Path key) {
    static final String NAME = "temporal.example.test";

    static ServerCertificate create(Path directory) throws IOException, GeneralSecurityException {
        var store = directory.resolve("server.p12");
        var keytool = Path.of(System.getProperty("java.home"), "bin", "keytool");
        var command = keytool + " -genkeypair -alias server -keyalg EC -dname CN=temporal -ext san=dns:" + NAME
                + " -storetype PKCS12 -storepass secret -keystore " + store;
        Processes.run(directory.resolve("keytool.log"), Map.of(), command.split(" "));
        var password = "secret".toCharArray();
        var keys = KeyStore.getInstance(store.toFile(), password);
        return new ServerCertificate(
                pem(
                        directory.resolve("server.pem"),
                        "CERTIFICATE",
                        keys.getCertificate("server").getEncoded()),
                pem(
                        directory.resolve("server.key"),
                        "PRIVATE KEY",
                        keys.getKey("server", password).getEncoded()));
    }

    /** Returns the settings of a client that connects to the loopback port and trusts this certificate. */
    ServerProfile profile(int port, String serverName, String apiKey) throws IOException {
        var file = Files.writeString(
                certificate.resolveSibling("temporal.toml"), """
                [profile.default]
                address = "127.0.0.1:%d"
                api_key = "%s"
                grpc_meta = {tenant = "platform"}
                tls = {server_ca_cert_path = "%s", server_name = "%s"}
                """.formatted(port, apiKey, certificate, serverName));
        return ServerProfile.read(Map.of("TEMPORAL_CONFIG_FILE", file.toString()));
    }

    private static Path pem(Path file, String type, byte[] content) throws IOException {
        var text = Base64.getMimeEncoder(64, "\n".getBytes(US_ASCII)).encodeToString(content);
        return Files.writeString(file, "-----BEGIN " + type + "-----\n" + text + "\n-----END " + type + "-----\n");
    }
}
