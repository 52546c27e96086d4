package dev.kubeone.steps.kubernetes.pods;

import dev.kubeone.model.facts.Symptom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Queries and restarts the workloads in a cluster. */
public interface Workloads {

    /** All Deployments and StatefulSets. */
    List<Workload> all();

    /** Watches one of {@link #all} until it has all replicas or is gone, at most for the limit. */
    void watch(Workload workload, Duration limit);

    /** Explains why one of {@link #all} lacks replicas. */
    Outage outage(Workload workload);

    /**
     * @param why what Kubernetes reports about a pod, or ""
     * @param nodes the names and addresses of the nodes with its unready pods and, if a pod is not scheduled, of the unhealthy nodes
     */
    record Outage(String why, List<String> nodes) {}

    /** The Deployments and DaemonSets in kube-system and in the namespace of the pod network. */
    List<Workload> ofSystem();

    /** Describes the scheduled pods of {@link #ofSystem} that are not ready, except on nodes whose kubelet has stopped reporting. */
    List<String> unreadySystemPods();

    /** Describes the APIServices that are unavailable now. One without a Service is omitted, because waiting does not help it. */
    List<String> unavailableApis();

    /**
     * Returns the fail-closed admission webhooks for core objects whose Service has no ready pod, as "webhook NAME of
     * ValidatingWebhookConfiguration NAME (service NAMESPACE/NAME)".
     */
    List<String> webhooksWithoutServer();

    /**
     * Returns the fail-closed webhooks that intercept their own pods and run on a single node, so they cannot recover
     * from a drain. The format is "webhook NAME of … (service NAMESPACE/NAME) on node NODE".
     */
    List<String> webhooksOnOneNode();

    /**
     * Returns why the API server would reject a control plane mirror pod in kube-system, or "" if it would accept one.
     * kubeadm waits for these pods.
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
     * Returns system problems that read-only checks can detect in kube-system pods, leader election, admission
     * webhooks, API services, namespace deletion and API server access to kubelets. Ignores resources that are merely
     * starting or terminating.
     *
     * @param nodes the names of the Ready nodes
     */
    List<Symptom> symptoms(List<String> nodes);

    /** Starts a rolling restart of a Deployment such as "Deployment/coredns". Does nothing if it does not exist. */
    void restart(String namespace, String workload);

    /** Returns the images of the Deployments, DaemonSets and StatefulSets that KubeOne deployed, sorted. */
    List<String> imagesOfKubeOne();
}
