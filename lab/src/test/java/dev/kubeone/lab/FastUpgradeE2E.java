package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.Tier;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Upgrades identical clusters with both values of {@code upgrade.controlPlane}, and compares the results. */
@OnLabHosts
@Tag(Tier.RELEASE)
class FastUpgradeE2E {
    private static final String FROM = "1.33.4";
    private static final String TO = "1.34.3";
    private static final String KUBECTL = "kubectl --kubeconfig /etc/kubernetes/admin.conf -n kube-system ";
    private static final String MANIFESTS = "tail -n +1 /etc/kubernetes/manifests/*";
    private static final String KUBELET = "cd /var/lib/kubelet; tail -n +1 config.yaml kubeadm-flags.env";

    /** Prints each certificate's subject, names, validity in days, and whether it was issued after /root/installed. */
    private static final String CERTIFICATES = """
            describe() {
              pem=$(cat)
              field() { date -d "$(echo "$pem" | openssl x509 -noout -$1 | cut -d= -f2)" +%s; }
              echo "$1 $((($(field enddate) - $(field startdate)) / 86400)) days, renewed: $(test "$1" -nt /root/installed && echo yes || echo no)"
              echo "$pem" | openssl x509 -noout -subject -ext subjectAltName 2>/dev/null | tr ',' '\\n' | tr -d ' ' | sort
            }
            for file in $(find /etc/kubernetes/pki -name '*.crt' | sort); do describe $file <$file; done
            for file in $(grep -l client-certificate-data /etc/kubernetes/*.conf); do
              awk '$1 == "client-certificate-data:" {print $2}' $file | base64 -d | describe $file
            done
            """;

    @Test
    void theResultEqualsThatOfKubeadm() {
        var fast = upgraded("fast");
        var kubeadm = upgraded("kubeadm");

        assertThat(fast.get("cp-2 manifests")).contains("kube-apiserver:v" + TO);
        assertThat(fast.get("cp-2 certificates"))
                .contains("admin.conf 365 days, renewed: yes", "etcd/peer.crt 365 days, renewed: yes");
        assertThat(fast.get("daemonset/kube-proxy")).contains("kube-proxy:v" + TO);
        SoftAssertions.assertSoftly(softly -> kubeadm.forEach(
                (part, expected) -> softly.assertThat(fast.get(part)).as(part).isEqualTo(expected)));
    }

    private static Map<String, String> upgraded(String method) {
        try (var cluster = new LabCluster(2, 0, Map.of())) {
            var hosts = cluster.hosts();
            var text = hosts.manifest("compared") + "upgrade: {controlPlane: " + method + "}\n";
            cluster.install(cluster.write("old", text.replace(TO, FROM))).mustSucceed();
            List.of(1, 2).forEach(n -> hosts.onHost(hosts.controlPlane(n), "touch /root/installed"));
            try (var client = cluster.startUpgrade(cluster.write("new", text))) {
                client.await(Duration.ofMinutes(15)).mustSucceed();
            }
            var first = hosts.controlPlane(1);
            assertThat(hosts.onHost(first, "ls /etc/kubernetes/tmp/*manifests-before-v" + TO)
                            .contains("kube-scheduler"))
                    .as("the fast path ran")
                    .isEqualTo(method.equals("fast"));
            var state = state(hosts);
            if (method.equals("fast")) {
                assertThat(hosts.onHost(first, "kubeadm upgrade apply v" + TO + " --yes 2>&1"))
                        .as("kubeadm can continue")
                        .contains("SUCCESS!");
                assertThat(hosts.onHost(first, MANIFESTS)).isEqualTo(state.get("cp-1 manifests"));
            }
            return state;
        }
    }

    private static Map<String, String> state(LabHosts hosts) {
        var state = new TreeMap<String, String>();
        for (var n = 1; n <= 2; n++) {
            var host = hosts.controlPlane(n);
            state.put("cp-" + n + " manifests", hosts.onHost(host, MANIFESTS));
            state.put("cp-" + n + " kubelet", hosts.onHost(host, KUBELET));
            state.put("cp-" + n + " certificates", hosts.onHost(host, CERTIFICATES));
        }
        for (var name : List.of("kubeadm-config", "kubelet-config", "coredns", "kube-proxy")) {
            state.put(
                    "configmap/" + name,
                    hosts.onHost(hosts.controlPlane(1), KUBECTL + "get configmap " + name + " -o 'jsonpath={.data}'"));
        }
        for (var name : List.of("deployment/coredns", "daemonset/kube-proxy")) {
            state.put(name, hosts.onHost(hosts.controlPlane(1), KUBECTL + "get " + name + " -o 'jsonpath={.spec}'"));
        }
        return state;
    }
}
