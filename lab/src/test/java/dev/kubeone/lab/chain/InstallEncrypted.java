package dev.kubeone.lab.chain;

import dev.kubeone.lab.PlantedSecrets;
import dev.kubeone.lab.RestoredCluster;

/** Installs the current release with encrypted Secrets, an addon, a chart and a registry password, behind a load balancer that knows three spare addresses. */
final class InstallEncrypted extends Scenario {
    private static final String FILES = """
            mkdir -p addons charts/hello/templates
            echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: addon, namespace: default}}' >addons/addon.yaml
            echo '{apiVersion: v2, name: hello, version: 1.0.0}' >charts/hello/Chart.yaml
            echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: hello}, data: {to: "{{ .Values.to }}"}}' >charts/hello/templates/hello.yaml
            echo 'to: world' >hello.yaml
            """;

    @Override
    void run() {
        cluster.balance(7);
        cluster.version(Chain.CURRENT);
        cluster.change(RestoredCluster.ENCRYPTION + PlantedSecrets.MANIFEST);

        shell(FILES);
        cluster.change("""
                addons: {enable: true, path: ./addons}
                helmReleases: [{chart: ./charts/hello, namespace: default, values: [{valuesFile: hello.yaml}]}]
                """);
        apply();

        data().writeData();
    }
}
