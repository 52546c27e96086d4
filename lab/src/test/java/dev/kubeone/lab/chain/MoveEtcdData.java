package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.Checkout;

/** The owner has moved etcd's data. The adoption is refused until the guide or the refusal's advice has been followed. */
final class MoveEtcdData extends Scenario {
    /** Takes the new directory, and a command to run while etcd is stopped. Leaves stale data in /var/lib/etcd. */
    private static final String MOVE = """
            set -e
            mv /etc/kubernetes/manifests/etcd.yaml /root/
            timeout 60 sh -c 'while pgrep -x etcd; do sleep 0.5; done'
            cp -a /var/lib/etcd %1$s
            %2$s
            sed -i 's| path: /var/lib/etcd.*| path: %1$s|' /root/etcd.yaml
            mv /root/etcd.yaml /etc/kubernetes/manifests/
            """;

    @Override
    void run() {
        // Lab hosts mount a volume on /var/lib/etcd.
        restartEtcd(MOVE.formatted("/var/lib/etcd-restored", ""));
        data().writeData();
        assertThat(refusal())
                .contains("EtcdDataDirectory", "its data in /var/lib/etcd-restored", "docs/guides/existing-hosts.md");
        restartEtcd(Checkout.read("docs/guides/existing-hosts.md").replaceFirst("(?s).*```sh\n(data=.*?)```.*", "$1"));
        assertThat(client("drift").output()).contains("not adopted yet").doesNotContain("stores its data in");

        restartEtcd(MOVE.formatted(
                "/var/lib/again", "umount /var/lib/etcd; cp -a /var/lib/etcd-stale /var/lib/etcd/member"));
        var refusal = refusal();
        assertThat(refusal).contains("EtcdDataDirectory", "its data in /var/lib/again");
        onFirst(refusal.replaceFirst("(?s).*needs no restart: (.*?' /var/lib/etcd).*", "$1"));
        data().assertData(controlPlane(1));
    }

    private String refusal() {
        return client("apply", "--adopt", "-y").mustExit(BLOCKED).output();
    }

    private void restartEtcd(String script) {
        onFirst(script);
        onFirst("timeout 240 sh -c 'until pgrep -x etcd && " + KUBECTL + "get --raw /readyz; do sleep 1; done'");
    }

    @Override
    boolean endsHealthy() {
        return false;
    }
}
