package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/** A worker node joins behind the proxy of the install. Then the password and the proxy change, and the proxy is removed. */
final class ChangeProxy extends Scenario {
    static final int PORT = 3128;
    static final String PASSWORD = "marker-of-the-first-proxy";
    private static final String NEXT_PASSWORD = "marker-of-the-next-password";
    private static final String SERVICES = "pidof containerd kubelet kube-apiserver";

    @Override
    void run() {
        var first = new LabProxy(lab, cluster, PORT);
        var added = hosts.worker(2);
        assertProcessesHave(first.url("ops:" + PASSWORD + "@"), first.url(""));

        var before = onFirst(SERVICES);
        cluster.workers.add(added);
        apply();
        assertThat(onFirst(SERVICES)).as("the services of another host").isEqualTo(before);
        assertThat(kubectl("-n kube-system logs $(" + KUBECTL + "-n kube-system get pods -o name -l k8s-app=kube-proxy"
                        + " --field-selector spec.nodeName=" + added + ")"))
                .contains("Version info");
        assertProcessesHave(first.url("ops:" + PASSWORD + "@"), first.url(""));
        assertThat(first.destinations())
                .contains("pkgs.k8s.io:443", "registry.k8s.io:443")
                .as("destinations inside the cluster")
                .noneMatch(destination -> destination.matches("(http://)?([0-9.]+|.*[.]svc|e2e-[^.]*)[:/].*"));

        first.start(NEXT_PASSWORD);
        first.use(NEXT_PASSWORD);
        assertThat(client("drift").mustExit(DRIFT).output())
                .contains(
                        "/etc/kubeone/proxy-env needs the current value of its secret",
                        "containerd runs with other proxy settings");
        apply();
        assertProcessesHave(first.url("ops:" + NEXT_PASSWORD + "@"), first.url(""));

        var second = new LabProxy(lab, cluster, PORT + 1);
        second.start(NEXT_PASSWORD);
        second.use(NEXT_PASSWORD);
        first.stop();
        shown(0, "apply", "-y");
        assertProcessesHave(second.url("ops:" + NEXT_PASSWORD + "@"), second.url(""));
        assertThat(second.destinations()).contains("registry.k8s.io:443");

        cluster.change("proxy: null");
        second.stop();
        cluster.workers.remove(added);
        apply("--remove-hosts");
        assertProcessesHave("", "");
        assertThat(lab.history(cluster.name()) + lab.workerOutput()).doesNotContain(PASSWORD, NEXT_PASSWORD);
    }

    /** Also pulls an image, and searches the cluster's pods and the files that every user can read for the password. */
    private void assertProcessesHave(String ofServices, String ofApiServer) {
        for (var host : cluster.all()) {
            assertThat(proxyOf(host, "containerd")).isEqualTo(ofServices);
            assertThat(proxyOf(host, "kubelet")).isEqualTo(ofServices);
            assertThat(proxyOf(host, "kube-proxy")).isEmpty();
            pullOn(host);
            assertThat(hosts.onHost(
                            host,
                            "find /etc /var/lib/kubeone -type f -perm -o=r -exec grep -l marker-of-the {} + || true"))
                    .isEmpty();
        }
        assertThat(proxyOf(controlPlane(1), "kube-apiserver")).isEqualTo(ofApiServer);
        for (var program : List.of("kube-controller-manager", "kube-scheduler")) {
            assertThat(proxyOf(controlPlane(1), program)).isEmpty();
        }
        assertThat(kubectl("get pods,daemonsets,configmaps -A -o yaml")).doesNotContain(PASSWORD, NEXT_PASSWORD);
    }

    private void pullOn(String node) {
        kubectl(
                "run pull --image=registry.k8s.io/pause:3.10 --image-pull-policy=Always --overrides='{\"spec\": {\"nodeName\": \""
                        + node + "\"}}'");
        kubectl("wait --for=condition=Ready --timeout=60s pod/pull");
        kubectl("delete pod pull --force");
    }

    private String proxyOf(String host, String program) {
        return hosts.onHost(
                        host,
                        "set -o pipefail; tr '\\0' '\\n' </proc/$(pidof -s " + program
                                + ")/environ | sed -n 's/^https_proxy=//Ip' | sort -u")
                .strip();
    }
}
