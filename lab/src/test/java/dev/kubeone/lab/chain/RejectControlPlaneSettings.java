package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.awaitility.Awaitility;

/** If one of the pods that are replaced together does not start, it is rolled back, and the whole control plane runs again. */
final class RejectControlPlaneSettings extends Scenario {
    private static final String PROCESSES =
            "for name in etcd kube-apiserver kube-controller kube-scheduler; do pgrep -ax $name || echo missing; done";

    @Override
    void run() {
        assertRolledBack(
                "{apiServer: {flags: {v: '1'}}, etcd: {flags: {heartbeat-interval: '5000'}}}",
                "etcd's previous configuration was restored",
                "--heartbeat-interval");
        assertThat(onFirst(PROCESSES)).doesNotContain("--v=1");
        assertRolledBack(
                "{apiServer: {flags: {audit-log-format: wrong}}, etcd: {flags: {max-wals: '6'}}}",
                "the API server did not become ready.*was restored, and it responds",
                "--audit-log-format");
        assertThat(onFirst(PROCESSES)).as("a healthy etcd is kept").contains("--max-wals=6");
        apply();
    }

    private void assertRolledBack(String components, String error, String flag) {
        var good = cluster.text();
        cluster.change("controlPlaneComponents: " + components);

        var refused = client("apply", "-y");

        cluster.use(good);
        assertThat(refused.mustExit(PARKED).output()).containsPattern(error);
        cancel();
        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(onFirst(PROCESSES)).doesNotContain("missing", flag));
    }
}
