package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.Program.Ended;
import java.util.function.Supplier;

/** A probe that times out is unknown, and a repair needs direct evidence. */
final class MisleadProbes extends Scenario {
    /** kube-proxy rewrites the chain when it learns that the probe's Service is gone, which can be after the first flush. */
    private static final String FLUSH = """
            timeout 30 sh -c 'while iptables -t nat -S KUBE-SERVICES | grep -q -e ^-A; do iptables -t nat -F KUBE-SERVICES; sleep 3; done'
            """;

    @Override
    void run() {
        var worker = hosts.worker(1);
        var upgrade = lab.write("upgrade", cluster.text().replace(Chain.CURRENT, Chain.NEWEST))
                .toString();
        Supplier<Ended> plan = () -> lab.client("plan", "--upgrade", "-m", upgrade);
        Supplier<Ended> drift = () -> client("drift").mustExit(DRIFT);

        // The API server keeps its connections to etcd; only new ones time out.
        assertThat(with(controlPlane(1), "OUTPUT -p tcp --syn -d 127.0.0.1 --dport 2379 -j DROP", plan)
                        .mustExit(BLOCKED)
                        .output())
                .contains("could not check etcd")
                .doesNotContain("unhealthy", "kubeadm reset");
        assertThat(with(worker, "OUTPUT -p tcp --syn -m conntrack --ctorigdst 10.96.0.1 -j DROP", drift)
                        .output())
                .contains("could not check Services")
                .doesNotContain("rules are missing");
        assertThat(with(worker, "FORWARD -p udp -j REJECT", drift).output())
                .contains("on " + worker + " a pod gets no response", "-A FORWARD -p udp -j REJECT");
        assertThat(kubectl("-n kube-system get pods,services -o name")).doesNotContain("kubeone-probe");

        hosts.onHost(worker, FLUSH);
        assertThat(apply()).contains("kube-proxy rules are missing");
        assertThat(hosts.onHost(worker, "iptables -t nat -S KUBE-SERVICES")).contains("10.96.0.1/32");

        availability.expectOutage();
        onFirst("pkill -STOP -x 'etcd|kube-apiserver'");
        try {
            assertThat(plan.get().mustExit(BLOCKED).output())
                    .contains("could not check etcd", "[EtcdHealthy]")
                    .doesNotContain("unreachable");
        } finally {
            onFirst("pkill -CONT -x 'etcd|kube-apiserver'");
        }
        faults().awaitRecovery(controlPlane(1));
    }

    private Ended with(String host, String rule, Supplier<Ended> command) {
        hosts.onHost(host, "iptables -I " + rule);
        try {
            return command.get();
        } finally {
            hosts.onHost(host, "iptables -D " + rule);
        }
    }
}
