package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

/** The etcd commands work without any API server, and the etcd-defrag addon reaches every member. */
final class RunEtcdCommands extends Scenario {
    private static final String API_SERVER = "/etc/kubernetes/manifests/kube-apiserver.yaml";

    @Override
    void run() {
        cluster.change("addons: {addons: [{name: etcd-defrag}]}");
        apply();
        kubectl("-n kube-system create job defrag --from=cronjob/etcd-defrag");
        kubectl("-n kube-system wait --for=condition=Complete --timeout=60s job/defrag");
        assertThat(kubectl("-n kube-system logs job/defrag").lines())
                .hasSameSizeAs(cluster.controlPlanes)
                .allMatch(line -> line.startsWith("Finished defragmenting etcd member"));
        kubectl("-n kube-system delete job/defrag");

        availability.expectOutage();
        cluster.controlPlanes.forEach(host -> hosts.onHost(host, "mv " + API_SERVER + " /root/"));
        try {
            cluster.controlPlanes.forEach(
                    host -> hosts.onHost(host, "timeout 120 sh -c 'while pgrep -x kube-apiserver; do sleep 1; done'"));
            defragment();
            disarm();
        } finally {
            cluster.controlPlanes.forEach(host -> hosts.onHost(host, "mv /root/kube-apiserver.yaml " + API_SERVER));
        }
        cluster.controlPlanes.forEach(faults()::awaitRecovery);
    }

    private void defragment() {
        var status = succeed("etcd", "status");
        assertThat(status).contains("etcd is healthy", "% of 2147 MB").containsOnlyOnce(" leader ");
        var leader = status.replaceFirst("(?sm).*^(\\S+) [^\n]* leader .*", "$1");
        assertThat(succeed("etcd", "defragment", "--all").lines())
                .filteredOn(line -> line.startsWith("Defragmented "))
                .hasSameSizeAs(cluster.controlPlanes)
                .last()
                .asString()
                .startsWith("Defragmented " + leader + " ");
    }

    private void disarm() {
        var members = client("etcd", "members", "-o", "json").json();
        assertThat(members.findValuesAsText("Name")).hasSameElementsAs(cluster.controlPlanes);
        var name = members.at("/0/Name").asText();
        data().etcd(
                        name,
                        "/v3/maintenance/alarm",
                        "{\"action\":\"ACTIVATE\",\"memberID\":\""
                                + members.at("/0/ID").asText() + "\",\"alarm\":\"NOSPACE\"}")
                .mustSucceed();

        assertThat(client("etcd", "status").mustExit(11).output()).contains("Alarm: NOSPACE on " + name);
        assertThat(succeed("etcd", "defragment", name, "--compact")).contains("Defragmented " + name);
        assertThat(succeed("etcd", "disarm", name)).contains("Disarmed NOSPACE on " + name);
    }
}
