package dev.kubeone.steps.kubernetes;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** The objects in a cluster that depend on its CAs or its service account key. */
public interface CredentialUsers {
    /** Returns the pods that mount a service account token and are neither finished nor being deleted. */
    List<TokenPod> pods();

    /** Returns the ID of the signing key, or "", by the namespace and name of each service account token Secret. */
    Map<String, String> tokenSecrets();

    /** Returns the creation time by node name. */
    Map<String, Instant> nodes();

    /** Returns the PEM text that each webhook configuration and APIService trusts, by kind and name. */
    Map<String, String> caBundles();

    /**
     * Starts a rolling restart, unless one was started with the same time. Does nothing if the workload does not exist.
     *
     * @param workload kind and name: "DaemonSet/canal"
     */
    void restart(String namespace, String workload, Instant at);

    /**
     * @param workload its Deployment, DaemonSet or StatefulSet as kind and name, or ""
     * @param tokenLife the longest lifetime that it requests for a token
     */
    record TokenPod(String namespace, String name, String workload, String node, Instant created, Duration tokenLife) {
        /** What an operator restarts: "Deployment shop/web", or "Pod shop/debug". */
        public String owner() {
            return workload.isEmpty() ? "Pod " + namespace + "/" + name : workload.replace("/", " " + namespace + "/");
        }
    }
}
