package dev.kubeone.steps.kubernetes;

import java.util.List;

/** Queries Kubernetes Services. */
public interface ServiceQueries {

    /** Sends a GET request through the API server proxy, which selects a pod, and returns the status code. */
    int status(ServiceUrl service);

    /** Returns the cluster IP of a Service. */
    String address(String namespace, String service);

    /**
     * Returns one ready pod of the Service for each other node, as "NODE=ADDRESS".
     *
     * @param node the node to exclude
     */
    List<String> podsElsewhere(String namespace, String service, String node);
}
