package dev.kubeone.activities.kubernetes;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;

/** Creates pods with the status that a scheduler or kubelet would report. */
public final class ReportedPods {
    public static final String ENDED =
            "{containerStatuses: [{name: main, image: x, imageID: x, ready: false, restartCount: 3,"
                    + " state: {waiting: {reason: CrashLoopBackOff, message: back-off}},"
                    + " lastState: {terminated: {exitCode: 1, reason: Error}}}]}";

    private ReportedPods() {}

    public static Pod create(KubernetesClient client, String name, String more, String status) {
        return create(client, name, more, "", status);
    }

    /** @param node the node that the pod is scheduled to, or "" */
    public static Pod create(KubernetesClient client, String name, String more, String node, String status) {
        var pod = client.resource(yaml(
                        "{apiVersion: v1, kind: Pod, metadata: {name: " + name + ", namespace: default, labels: {app: "
                                + name + "}}, spec: {nodeName: '" + node + "', containers: [{name: main, image: x"
                                + more + "}]}}",
                        Pod.class))
                .create();
        pod.setStatus(yaml(status, PodStatus.class));
        return client.resource(pod).updateStatus();
    }

    /** Adds a document marker, because the text would otherwise be parsed as JSON. */
    public static <T> T yaml(String text, Class<T> type) {
        return Serialization.unmarshal("---\n" + text, type);
    }
}
