package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.awaitility.Awaitility;

/** Pods on two nodes talk by name and through a Service, also after the server's node has rebooted without a drain. */
final class ConnectPods extends Scenario {

    @Override
    void run() {
        kubectl("run web " + on(hosts.worker(1)) + " -- httpd -f -h /etc");
        kubectl("run ask " + on(controlPlane(1)) + " -- sleep 600");
        kubectl("expose pod web --port 80");
        kubectl("wait --for=condition=Ready --timeout=60s pod/web pod/ask");

        Awaitility.await("a response").atMost(Duration.ofSeconds(30)).until(this::responds);
        assertThat(kubectl("-n kube-system get pods -l k8s-app=kube-dns -o jsonpath='{.items[*].spec.nodeName}'")
                        .split(" "))
                .hasSize(2)
                .doesNotHaveDuplicates();

        availability.expectFailureOf(hosts.worker(1));
        hosts.lab("reboot", hosts.worker(1));
        Awaitility.await("a response after the reboot")
                .atMost(Duration.ofMinutes(2))
                .until(this::responds);
        kubectl("delete pod/ask pod/web service/web --now");
    }

    /** Uses nslookup, because wget crashes on a name in the lab's static busybox. */
    private boolean responds() {
        var address = "$(nslookup web.default.svc.cluster.local | sed -n \"s/^Address: //p\" | tail -n 1)";
        return hosts.tryOnHost(
                        controlPlane(1),
                        KUBECTL + "exec ask -- sh -c 'timeout 4 wget -qO- http://" + address + "/hostname; exit $?'")
                .output()
                .startsWith("web");
    }

    private static String on(String node) {
        return "--image=docker.io/library/busybox:1.35 --overrides='{\"spec\": {\"nodeName\": \"" + node + "\"}}'";
    }
}
