package dev.kubeone.steps.kubernetes.pods;

import dev.kubeone.model.facts.Symptom;
import java.util.List;
import java.util.Optional;

/** What runs in a cluster for its users. */
public interface Workloads {

    /** All Deployments and StatefulSets. */
    List<Workload> all();

    /**
     * Admission webhooks for core objects that refuse what they are not asked about, and whose service has no ready pod:
     * "webhook NAME of ValidatingWebhookConfiguration NAME (service NAMESPACE/NAME)".
     */
    List<String> webhooksWithoutServer();

    /**
     * Such webhooks that check the pods that serve them, all of which are on one node: when it is drained they cannot come
     * back. "webhook NAME of … (service NAMESPACE/NAME) on node NODE".
     */
    List<String> webhooksOnOneNode();

    /**
     * What the API says against a pod like those of the control plane in kube-system, or "" where it takes it. Such pods show
     * what kubelets run; kubeadm waits for them.
     */
    String whyNoControlPlanePods();

    /**
     * Why not all pods of a workload are available, or empty if they are.
     *
     * @param workload kind and name: "Deployment/coredns", "DaemonSet/flannel", "StatefulSet/web"
     */
    Optional<String> whyNotAvailable(String namespace, String workload);

    /**
     * Whether all pods of a workload run its current template and are available. Pods of a DaemonSet on nodes whose kubelet
     * has stopped reporting do not count.
     *
     * @param workload kind and name: "DaemonSet/canal"
     */
    Readiness readiness(String namespace, String workload);

    /**
     * What of the cluster's own does not work, as far as reading tells: pods of kube-system, leaders, admission webhooks, APIs that
     * nobody serves, namespaces that cannot be deleted, kubelets that the API servers do not reach. What only starts or ends is
     * left out.
     *
     * @param nodes names of those that are Ready
     */
    List<Symptom> symptoms(List<String> nodes);

    /** Replaces the pods of a Deployment ("Deployment/coredns"), as a change of it would; one that is not there is left out. */
    void restart(String namespace, String workload);
}
