package dev.kubeone.activities.kubernetes.addons;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HelmErrorsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Kubernetes cluster unreachable: Get \"https://127.0.0.1:4711/version\": EOF",
                "looks like \"https://charts.example.com\" is not a valid chart repository or cannot be reached: dial tcp 192.0.2.1:443: connect: connection refused",
                "failed to fetch https://charts.example.com/a.tgz : 503 Service Unavailable",
                "Internal error occurred: failed calling webhook \"validate.example.com\"",
                "failed to pull and unpack image \"web:1\": 429 Too Many Requests",
                "another operation (install/upgrade/rollback) is in progress"
            })
    void outagesAndRacesAreTransient(String error) {
        assertThat(HelmErrors.isTransient(error)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "failed to fetch https://charts.example.com/a.tgz : 404 Not Found",
                "values don't meet the specifications of the schema(s) in the following chart(s)",
                "cannot patch \"web\" with kind Deployment: spec.selector: field is immutable",
                "failed to pull and unpack image \"web:1\": pull access denied, repository does not exist",
                "parse error at (demo/templates/a.yaml:3): unexpected EOF",
                "context deadline exceeded"
            })
    void mistakesAndTimeoutsAreNot(String error) {
        assertThat(HelmErrors.isTransient(error)).isFalse();
    }
}
