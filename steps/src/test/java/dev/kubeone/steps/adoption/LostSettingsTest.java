package dev.kubeone.steps.adoption;

import static dev.kubeone.steps.adoption.AdoptionCheck.ADOPTION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.manifest.Features;
import dev.kubeone.model.plan.Loss;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.ObservedCluster;
import dev.kubeone.steps.kubeadm.ComponentFlags;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LostSettingsTest {
    /** As KubeOne writes them. Its list for the API server names two suites twice. */
    private static final String NODE_SUITES =
            "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256,TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,"
                    + "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256,TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384,"
                    + "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256,TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384";

    private static final String API_SERVER_SUITES = NODE_SUITES
            + ",TLS_AES_128_GCM_SHA256,TLS_AES_256_GCM_SHA384,TLS_CHACHA20_POLY1305_SHA256,"
            + "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA,TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA,TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305,"
            + "TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA,TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA,TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305,"
            + "TLS_RSA_WITH_3DES_EDE_CBC_SHA,TLS_RSA_WITH_AES_128_CBC_SHA,TLS_RSA_WITH_AES_128_GCM_SHA256,"
            + "TLS_RSA_WITH_AES_256_CBC_SHA,TLS_RSA_WITH_AES_256_GCM_SHA384,TLS_ECDHE_RSA_WITH_3DES_EDE_CBC_SHA";

    private static final String API_SERVER = """
            metadata: {labels: {component: kube-apiserver, tier: control-plane}}
            spec:
              containers:
                - name: kube-apiserver
                  command:
                    - kube-apiserver
                    - --audit-policy-file=/etc/kubernetes/audit/policy.yaml
                    - --service-account-issuer=https://kubernetes.default.svc.cluster.local
                    - --service-account-issuer=https://old.example.com
                    - --oidc-client-secret=planted
                  env: [{name: VAULT_TOKEN, value: planted}]
                  resources: {requests: {cpu: "2"}}
                  volumeMounts: [{name: audit, mountPath: /etc/kubernetes/audit}]
              volumes: [{name: audit, hostPath: {path: /etc/kubernetes/audit}}]
            """;

    private static final String KEEPS = """
            kubeletConfig: {extraConfig: {cpuManagerPolicy: static}}
            controlPlaneComponents:
              apiServer:
                flags: {audit-policy-file: /etc/kubernetes/audit/policy.yaml, oidc-client-secret: other}
                extraArgs: [{name: service-account-issuer, value: "https://a"}, {name: service-account-issuer, value: "https://b"}]
                extraEnvs: [{name: VAULT_TOKEN, value: other}]
                extraVolumes: [{name: audit, hostPath: /srv/audit, mountPath: /etc/kubernetes/audit}]
                patches: [{patch: "spec: {containers: [{name: kube-apiserver, resources: {}}]}"}]
            """;

    private final ObservedCluster cluster = new ObservedCluster();

    private void inherit() {
        for (var host : List.of("cp-1", "cp-2")) {
            cluster.report(
                    host,
                    ADOPTION,
                    Map.of("kube-apiserver", API_SERVER, "kubelet", "cpuManagerPolicy: static\nsyncFrequency: 0s\n"));
        }
    }

    @Test
    void blocksOnceForHostsWithTheSameLossesAndShowsNoSecret() {
        inherit();

        var plan = cluster.plan(RunKind.APPLY);

        assertThat(ObservedCluster.blockers(plan))
                .containsExactly(
                        "LostSettings: the run would remove settings of kube-apiserver on cp-1, cp-2 that the manifest lacks:"
                                + " --audit-policy-file=/etc/kubernetes/audit/policy.yaml,"
                                + " --service-account-issuer=https://kubernetes.default.svc.cluster.local --service-account-issuer=https://old.example.com,"
                                + " --oidc-client-secret=(secret), the variable VAULT_TOKEN, the mount /etc/kubernetes/audit, the pod's resources",
                        "LostSettings: the run would remove settings of kubelet on cp-1, cp-2 that the manifest lacks: cpuManagerPolicy: static");
        assertThat(plan.blockers().get(0).next()).contains("config import", "--accept-loss settings");
        assertThat(cluster.host("cp-1").toString()).doesNotContain("planted");
    }

    @Test
    void aManifestThatStatesTheSettingsMayChangeTheirValues() {
        inherit();

        assertThat(cluster.with(KEEPS).plan(RunKind.APPLY).blockers()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"'NodeRestriction,AlwaysPullImages', false", "NodeRestriction, true"})
    void aStatedListOfAdmissionPluginsBlocksIfOneGoes(String stated, boolean blocks) {
        var pod =
                "spec: {containers: [{name: kube-apiserver, command: ['--enable-admission-plugins=PodSecurity,AlwaysPullImages']}]}";
        cluster.report("cp-1", ADOPTION, Map.of("kube-apiserver", pod));

        var plan = cluster.with(
                        "controlPlaneComponents: {apiServer: {flags: {enable-admission-plugins: '" + stated + "'}}}\n")
                .plan(RunKind.APPLY);

        assertThat(ObservedCluster.blockers(plan))
                .hasSize(blocks ? 1 : 0)
                .allMatch(why -> why.contains("AlwaysPullImages"));
    }

    @Test
    void oneValueDoesNotKeepARepeatedFlag() {
        inherit();

        var plan = cluster.with(KEEPS.replace(", {name: service-account-issuer, value: \"https://b\"}", ""))
                .plan(RunKind.APPLY);

        assertThat(ObservedCluster.blockers(plan)).singleElement().asString().contains("https://old.example.com");
    }

    @Test
    void anAcceptedLossAndAReportOnlyWarn() {
        inherit();

        for (var plan : List.of(
                cluster.plan(RunKind.INSTALL, new Loss.Accepted(Set.of(Loss.settings))),
                cluster.plan(RunKind.RECONCILE, new RunKind.ReconcileOptions(Set.of())))) {
            assertThat(plan.blockers()).isEmpty();
            assertThat(plan.warnings()).anyMatch(warning -> warning.contains("cpuManagerPolicy"));
        }
    }

    @Test
    void aChangeByHandIsDriftButBlocksAnUpgrade() {
        cluster.report(
                "w-1",
                ADOPTION,
                Map.of(
                        "recorded/kubelet",
                        "maxPods: 50\n",
                        "edited/kubelet",
                        "maxPods: 50\nserializeImagePulls: false\n"));

        assertThat(cluster.plan(RunKind.APPLY).blockers()).isEmpty();
        assertThat(ObservedCluster.blockers(cluster.plan(RunKind.UPGRADE)))
                .singleElement()
                .asString()
                .endsWith("lacks: serializeImagePulls: false");
    }

    @Test
    void cipherSuitesThatAnOperatorChoseForKubeOneBlock() {
        var pod = "spec: {containers: [{name: kube-apiserver, command: ['--tls-cipher-suites=%s']}]}";
        cluster.add("cp-1", CheckFact.of("adoption.fromKubeOne"));
        cluster.report(
                "cp-1",
                ADOPTION,
                Map.of(
                        "kube-apiserver",
                        pod.formatted(NODE_SUITES),
                        "kubelet",
                        "tlsCipherSuites: [TLS_AES_256_GCM_SHA384]"));

        assertThat(ObservedCluster.blockers(cluster.plan(RunKind.APPLY)))
                .satisfiesExactly(
                        blocker -> assertThat(blocker).contains("LostSettings", "--tls-cipher-suites="),
                        blocker -> assertThat(blocker).contains("LostSettings", "tlsCipherSuites"));
    }

    @Test
    void theDefaultsOfKubeOneDoNotBlockAndItsCorruptionChecksStay() {
        var pod = "spec: {containers: [{name: %s, command: [%s], env: [%s]}]}";
        cluster.add("cp-1", CheckFact.of("adoption.fromKubeOne"));
        cluster.report(
                "cp-1",
                ADOPTION,
                Map.of(
                        "kube-apiserver",
                                pod.formatted(
                                        "kube-apiserver",
                                        "'--enable-admission-plugins=LimitRanger,ResourceQuota', --endpoint-reconciler-type=lease,"
                                                + " --profiling=false, --request-timeout=1m, --service-node-port-range=30000-32767, '--tls-cipher-suites="
                                                + API_SERVER_SUITES + "'",
                                        ""),
                        "kube-controller-manager",
                                pod.formatted(
                                        "kube-controller-manager",
                                        "--flex-volume-plugin-dir=/var/lib/kubelet/volumeplugins, --terminated-pod-gc-threshold=1000",
                                        ""),
                        "etcd",
                                pod.formatted(
                                        "etcd",
                                        "--experimental-compact-hash-check-enabled=true, --experimental-corrupt-check-time=240m,"
                                                + " '--cipher-suites=" + NODE_SUITES + "'",
                                        "{name: ETCDCTL_ENDPOINTS, value: x}"),
                        "kubelet",
                                "{maxPods: 110, containerLogMaxSize: 100Mi, containerLogMaxFiles: 5, clusterDNS: [169.254.20.10], tlsCipherSuites: ["
                                        + NODE_SUITES + "]}"));

        var plan = cluster.plan(RunKind.APPLY);

        assertThat(plan.blockers()).isEmpty();
        assertThat(plan.warnings()).anyMatch(warning -> warning.contains("default cipher suites"));
        assertThat(ComponentFlags.wanted(cluster.manifest, "etcd"))
                .containsEntry("experimental-corrupt-check-time", "240m");
    }

    @Test
    void aComponentOfKubeOneIsNotDowngraded() {
        cluster.api = cluster.api.toBuilder()
                .adoptedImages(List.of(
                        "mirror.example:5000/metrics-server:v99.0.0", "registry.k8s.io/dns/k8s-dns-node-cache:1.0.0"))
                .build();
        cluster.manifest = cluster.manifest.toBuilder()
                .features(cluster.manifest.features().toBuilder()
                        .metricsServer(new Features.MetricsServer(true))
                        .nodeLocalDNS(Features.NodeLocalDns.of(true))
                        .build())
                .build();

        assertThat(ObservedCluster.blockers(cluster.plan(RunKind.APPLY)))
                .singleElement()
                .asString()
                .startsWith(
                        "NewerComponents: metrics-server would be downgraded from mirror.example:5000/metrics-server:v99.0.0");
        assertThat(cluster.plan(RunKind.APPLY, new Loss.Accepted(Set.of(Loss.versions)))
                        .blockers())
                .isEmpty();
    }
}
