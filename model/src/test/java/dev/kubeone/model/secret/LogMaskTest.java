package dev.kubeone.model.secret;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogMaskTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET https://me:mark3r@example.com/",
                "Authorization: Basic mark3rmark3rmark3r==",
                "DB_PASSWORD=mark3r",
                "{\"accessKey\": \"two words mark3r\"}",
                "body=\"{\\\"token\\\":\\\"mark3r\\\"}\"",
                "login --password mark3r",
                "joining with mark3r.0123456789abcdef",
                "-----BEGIN RSA PRIVATE KEY-----\nhost sh[1]: mark3r",
                "host sh[1]: MIIEowIBAAKCAQEAmark3rq0Zx9c8vB7n6M5a4S3d2F1g0H9j8K7l6Q5w4E3r2T1",
                "secret: mark3rq0Zx9c8vB7n6M5a4S3d2F1g0H9j8K7l6Q5w4E="
            })
    void masks(String line) {
        assertThat(LogMask.applied(line)).doesNotContain("mark3r").contains("[redacted]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "StopContainer 4f1c0b7a9d3e5f6a4f1c0b7a9d3e5f6a4f1c0b7a9d3e5f6a4f1c0b7a9d3e5f6a",
                "open /var/lib/kubelet/pods/0b7a9d3e-5f6a-4f1c-8b7a-9d3e5f6a4f1c/volumes: no such file",
                "secret \"tls\" not found",
                "w-1/RunHook/beforeUncordon/ceph"
            })
    void keepsWhatADiagnosisNeeds(String line) {
        assertThat(LogMask.applied(line)).isEqualTo(line);
    }
}
