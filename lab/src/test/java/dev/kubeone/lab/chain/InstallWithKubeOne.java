package dev.kubeone.lab.chain;

import dev.kubeone.lab.Checkout;
import dev.kubeone.lab.LabCluster;
import dev.kubeone.lab.OriginalKubeOne;

/** KubeOne installs a cluster with encryption, audit logging, a Helm release and an addon. */
final class InstallWithKubeOne extends Scenario {
    private static final String SETTINGS = """
            clusterNetwork: {cni: {flannel: null, external: {}}}
            addons: {enable: true, path: addons}
            helmReleases:
              - {releaseName: greeting, chart: ./chart, namespace: default, values: [{inline: {word: hello}}]}
            features:
              encryptionProviders: {enable: true}
              staticAuditLog: {enable: true, config: {policyFilePath: audit.yaml}}
              metricsServer: {enable: false}
              nodeLocalDNS: {deploy: false}
            """;

    @Override
    void run() {
        shell("cp -r " + Checkout.ROOT + "/lab/addons .");
        LabCluster.write(file("audit.yaml"), """
                apiVersion: audit.k8s.io/v1
                kind: Policy
                rules:
                  - {level: Metadata, verbs: [create], resources: [{group: "", resources: [configmaps]}]}
                """);
        LabCluster.write(file("chart/Chart.yaml"), "{apiVersion: v2, name: greeting, version: 1.0.0}\n");
        LabCluster.write(file("chart/templates/greeting.yaml"), """
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: greeting}
                data: {word: "{{ .Values.word }}"}
                """);
        cluster.use(OriginalKubeOne.withoutHostKeys(cluster.text()));
        cluster.version(AdoptedChainE2E.OLD);
        cluster.change(SETTINGS);
        OriginalKubeOne.prepare(hosts);

        OriginalKubeOne.apply(cluster.manifest());

        kubectl("wait --for=condition=Ready pods --all -A --timeout=180s");
        data().writeData();
    }

    @Override
    boolean endsHealthy() {
        return false;
    }
}
