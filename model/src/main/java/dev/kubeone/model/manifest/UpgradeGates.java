package dev.kubeone.model.manifest;

import java.util.List;

/**
 * Checks that must pass after each batch of workers, in addition to the built-in gate.
 *
 * @param passes the number of consecutive times that an HTTP check must pass
 * @param intervalSeconds the interval between HTTP checks
 * @param timeoutSeconds how long to wait for each gate before waiting for an operator
 */
public record UpgradeGates(int passes, int intervalSeconds, int timeoutSeconds, List<Http> http, List<Job> jobs) {
    public static final UpgradeGates NONE = new UpgradeGates(3, 5, 600, List.of(), List.of());

    public UpgradeGates {
        http = http == null ? List.of() : List.copyOf(http);
        jobs = jobs == null ? List.of() : List.copyOf(jobs);
    }

    /**
     * An HTTP GET request that must return the expected status.
     *
     * @param name the name shown in status and history
     * @param url requested through the API server if its host ends in ".svc", otherwise directly by the worker
     */
    public record Http(String name, String url, int expectStatus) {}

    /**
     * A Kubernetes Job that must succeed.
     *
     * @param name the name shown in status and history
     * @param fromCronJob the CronJob in the same namespace that provides the Job template
     */
    public record Job(String name, String namespace, String fromCronJob) {}
}
