package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.steps.render.Yaml;

/** Settings of the install return to their defaults when they are removed, also those that kubeadm has stored. */
final class RemoveSettings extends Scenario {
    private static final String PROXY = "-n kube-system get configmap kube-proxy -o 'jsonpath={.data.config\\.conf}'";

    @Override
    void run() {
        assertThat(kubelet().path("maxPods").asInt()).isEqualTo(50);
        assertThat(kubectl(PROXY)).contains("0.0.0.0:10249");

        cluster.change("""
                kubeletConfig: {maxPods: null, systemReserved: null}
                clusterNetwork: {kubeProxy: null}
                """);
        assertThat(apply()).contains("metricsBindAddress returns to its default");

        assertThat(kubelet().path("maxPods").asInt()).isEqualTo(110);
        assertThat(kubelet().has("systemReserved")).isFalse();
        kubectl("-n kube-system rollout status daemonset/kube-proxy --timeout=120s");
        assertThat(onFirst("timeout 30 sh -c 'until ss -Htl sport = :10249 | grep .; do sleep 1; done'"))
                .contains("127.0.0.1:10249");
        assertThat(onFirst("grep 'open files' /proc/$(pgrep -o -x pause)/limits"))
                .doesNotContain(" 1024 ");
    }

    private JsonNode kubelet() {
        return Yaml.read(kubectl("get --raw /api/v1/nodes/" + hosts.worker(1) + "/proxy/configz"))
                .path("kubeletconfig");
    }
}
