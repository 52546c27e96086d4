package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.PlainCluster;

/** Builds a customized cluster with kubeadm alone, and imports its manifest without changing a host. */
final class InstallWithKubeadm extends Scenario {
    static final String TOKEN = "planted-webhook-token";
    private static final String KUBEADM = """
            set -e
            mkdir -p /etc/kubernetes/audit /root/patches
            cat >/etc/kubernetes/audit/policy.yaml <<END
            apiVersion: audit.k8s.io/v1
            kind: Policy
            rules:
              - {level: Metadata, verbs: [create], resources: [{group: "", resources: [configmaps]}]}
            END
            (umask 077 && echo '%s,robot,1000' >/etc/kubernetes/audit/tokens.csv)
            echo 'spec: {containers: [{name: kube-scheduler, resources: {requests: {cpu: 120m}}}]}' >/root/patches/kube-scheduler.yaml
            cat >/root/kubeadm.yaml <<END
            apiVersion: kubeadm.k8s.io/v1beta4
            kind: InitConfiguration
            patches: {directory: /root/patches}
            ---
            apiVersion: kubeadm.k8s.io/v1beta4
            kind: ClusterConfiguration
            clusterName: shop
            kubernetesVersion: v%s
            controlPlaneEndpoint: %s:6443
            networking: {podSubnet: 10.244.0.0/16}
            apiServer:
              extraArgs:
                - {name: audit-policy-file, value: /etc/kubernetes/audit/policy.yaml}
                - {name: audit-log-path, value: /var/log/audit/kubernetes.log}
                - {name: token-auth-file, value: /etc/kubernetes/audit/tokens.csv}
                - {name: service-account-issuer, value: "https://kubernetes.default.svc.cluster.local"}
                - {name: service-account-issuer, value: "https://login.example.com"}
              extraVolumes:
                - {name: audit, hostPath: /etc/kubernetes/audit, mountPath: /etc/kubernetes/audit, readOnly: true, pathType: Directory}
                - {name: audit-log, hostPath: /var/log/audit, mountPath: /var/log/audit, pathType: DirectoryOrCreate}
            controllerManager:
              extraEnvs: [{name: GOGC, value: "150"}]
            etcd:
              local:
                extraArgs: [{name: listen-metrics-urls, value: "http://0.0.0.0:2381"}]
            ---
            apiVersion: kubelet.config.k8s.io/v1beta1
            kind: KubeletConfiguration
            cpuManagerPolicy: static
            kubeReserved: {cpu: 100m}
            ---
            apiVersion: kubeproxy.config.k8s.io/v1alpha1
            kind: KubeProxyConfiguration
            metricsBindAddress: 0.0.0.0:10249
            END
            """;

    /** A zone with a plugin that kubeadm does not know, and a storage pod whose operator lifts its budget on a cordon. */
    private static final String OBJECTS = """
            set -e
            export KUBECONFIG=/etc/kubernetes/admin.conf
            { kubectl -n kube-system get configmap coredns -o jsonpath='{.data.Corefile}'; printf 'example.org:53 {\\n    whoami\\n}\\n'; } >/root/Corefile
            kubectl -n kube-system create configmap coredns --from-file=/root/Corefile --dry-run=client -o yaml | kubectl replace -f -
            owner=$(kubectl create configmap storage -o jsonpath='{.metadata.uid}')
            kubectl create -f - <<END
            apiVersion: v1
            kind: Pod
            metadata:
              name: storage
              labels: {app: storage}
              ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: storage, uid: $owner, controller: true}]
            spec:
              nodeName: %1$s
              terminationGracePeriodSeconds: 1
              containers: [{name: storage, image: "docker.io/library/busybox:1.35", command: [sleep, "1d"]}]
            END
            kubectl create poddisruptionbudget storage --selector app=storage --min-available 1
            systemd-run --unit storage-operator --setenv KUBECONFIG=$KUBECONFIG bash -c \\
              'until kubectl get node %1$s | grep -q SchedulingDisabled && kubectl delete poddisruptionbudget storage; do sleep 5; done'
            """;

    @Override
    void run() {
        onFirst(KUBEADM.formatted(TOKEN, AdoptedChainE2E.OLD, cluster.address(0)));
        new PlainCluster(hosts, 1).run("install", AdoptedChainE2E.OLD);
        onFirst(OBJECTS.formatted(hosts.worker(1)));
        new OwnersSettings(lab, cluster).save();

        assertThat(importCluster()).doesNotContain("warning:", TOKEN);

        assertThat(client("drift", "--accept-new-host-keys").mustExit(DRIFT).output())
                .contains("not adopted yet");
        assertThat(client("start-reset", "-y").mustExit(BLOCKED).output())
                .contains("apply --adopt")
                .doesNotContain("kubeadm reset");
        onFirst("test ! -e /var/lib/kubeone");
        assertThat(kubectl("get namespaces,configmaps,pods -A -o name")).doesNotContain("kubeone");
    }

    @Override
    boolean endsHealthy() {
        return false;
    }
}
