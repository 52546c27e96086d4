package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/** Old tokens stay valid until the last phase, which waits for a Secret with such a token to be deleted. */
final class RotateServiceAccountKey extends Scenario {
    @Override
    void run() {
        kubectl("create token default --duration 24h >/root/token");
        create("""
                {apiVersion: v1, kind: Secret, type: kubernetes.io/service-account-token,
                 metadata: {name: legacy, annotations: {kubernetes.io/service-account.name: default}}}
                """);

        succeed("rotate", "service-account-key", "--to", "switch", "-y");
        assertThat(withOldToken()).isEqualTo("200");
        assertThat(client("rotate", "service-account-key", "--dry-run").output())
                .contains("[NoDependents]", "Secret default/legacy");
        kubectl("delete secret legacy");
        killingAt(List.of("InstallKeys"), "rotate", "service-account-key");

        assertThat(withOldToken()).isEqualTo("401");
    }

    private String withOldToken() {
        return onFirst(
                "curl -ks -o /dev/null -w '%{http_code}' -H \"Authorization: Bearer $(</root/token)\" https://127.0.0.1:6443/version");
    }
}
