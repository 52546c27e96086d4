package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.assertj.core.api.SoftAssertions;

/** The files, certificates and objects that an upgrade leaves, to compare the values of {@code upgrade.controlPlane}. */
record UpgradeResult(String version, Map<String, String> parts) {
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

    static void markInstalled(LabHosts hosts) {
        hosts.names().forEach(host -> hosts.onHost(host, "touch /root/installed"));
    }

    /** Reads the first two control planes, which kubeadm upgrades in different ways. */
    static UpgradeResult read(LabHosts hosts, String version, boolean fast) {
        var first = hosts.controlPlane(1);
        assertThat(hosts.onHost(first, "ls /etc/kubernetes/tmp/*manifests-before-v" + version)
                        .contains("kube-scheduler"))
                .as("the fast path ran")
                .isEqualTo(fast);
        var parts = new TreeMap<String, String>();
        for (var n = 1; n <= 2; n++) {
            var host = hosts.controlPlane(n);
            parts.put("cp-" + n + " manifests", hosts.onHost(host, MANIFESTS));
            parts.put("cp-" + n + " kubelet", hosts.onHost(host, KUBELET));
            parts.put("cp-" + n + " certificates", hosts.onHost(host, CERTIFICATES));
        }
        for (var name : List.of("kubeadm-config", "kubelet-config", "coredns", "kube-proxy")) {
            parts.put(
                    "configmap/" + name,
                    hosts.onHost(first, KUBECTL + "get configmap " + name + " -o 'jsonpath={.data}'"));
        }
        for (var name : List.of("deployment/coredns", "daemonset/kube-proxy")) {
            parts.put(name, hosts.onHost(first, KUBECTL + "get " + name + " -o 'jsonpath={.spec}'"));
        }
        return new UpgradeResult(version, parts);
    }

    void assertKubeadmCanContinue(LabHosts hosts) {
        var first = hosts.controlPlane(1);
        assertThat(hosts.onHost(first, "kubeadm upgrade apply v" + version + " --yes 2>&1"))
                .contains("SUCCESS!");
        assertThat(hosts.onHost(first, MANIFESTS)).isEqualTo(parts.get("cp-1 manifests"));
    }

    void assertEqualTo(UpgradeResult kubeadm, SoftAssertions softly) {
        softly.assertThat(parts.get("cp-2 manifests")).contains("kube-apiserver:v" + version);
        softly.assertThat(parts.get("cp-2 certificates"))
                .contains("admin.conf 365 days, renewed: yes", "etcd/peer.crt 365 days, renewed: yes");
        softly.assertThat(parts.get("daemonset/kube-proxy")).contains("kube-proxy:v" + version);
        kubeadm.parts.forEach(
                (part, expected) -> softly.assertThat(parts.get(part)).as(part).isEqualTo(expected));
    }
}
