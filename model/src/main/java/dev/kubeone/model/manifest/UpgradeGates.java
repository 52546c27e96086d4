package dev.kubeone.model.manifest;

import static dev.kubeone.model.fields.NumberCheck.HTTP_STATUS;
import static dev.kubeone.model.fields.NumberCheck.SECONDS;
import static dev.kubeone.model.fields.TextCheck.HOSTNAME;
import static dev.kubeone.model.fields.TextCheck.LABEL_NAME;
import static dev.kubeone.model.fields.TextCheck.NAMESPACE;
import static dev.kubeone.model.fields.TextCheck.URL;

import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.Defaults;
import dev.kubeone.model.fields.Field;
import java.util.List;

/**
 * Checks that must pass after each batch of workers, in addition to the built-in gate.
 *
 * @param passes Number of consecutive times that an HTTP check must pass.
 * @param intervalSeconds Interval between HTTP checks.
 * @param timeoutSeconds How long to wait for each gate before the run waits for an operator. A failed gate is never skipped
 *     automatically.
 * @param http HTTP checks, run sequentially.
 * @param jobs Kubernetes Jobs that must succeed. Each runs once, sequentially.
 */
@Block("gates")
public record UpgradeGates(
        @Field(or = "3") int passes,
        @Field(in = SECONDS, or = "5") int intervalSeconds,
        @Field(in = SECONDS, or = "600") int timeoutSeconds,
        List<Http> http,
        List<Job> jobs) {
    public static final UpgradeGates NONE = Defaults.of(UpgradeGates.class);

    public UpgradeGates {
        http = List.copyOf(http);
        jobs = List.copyOf(jobs);
    }

    /**
     * An HTTP GET request that must return the expected status.
     *
     * @param name Name shown in status and history.
     * @param url URL to request with GET. Cluster Services ({@code service.namespace.svc}) are requested through the API server, and
     *     other URLs directly by the worker process. Do not include secrets.
     * @param expectStatus Expected HTTP status code. Redirects are not followed.
     */
    @Block("HTTP check")
    public record Http(
            @Field(is = LABEL_NAME, required = true, like = "shop")
            String name,

            @Field(is = URL, required = true, like = "http://shop.default.svc/healthz")
            String url,

            @Field(in = HTTP_STATUS, or = "200") int expectStatus) {}

    /**
     * A Kubernetes Job that must succeed.
     *
     * @param name Name shown in status and history.
     * @param namespace Namespace of the Job.
     * @param fromCronJob CronJob in the same namespace to use as the Job template. It can be suspended.
     */
    @Block("Job to run")
    public record Job(
            @Field(is = LABEL_NAME, required = true, like = "smoke")
            String name,

            @Field(is = NAMESPACE, or = "default", like = "shop")
            String namespace,

            @Field(is = HOSTNAME, required = true, like = "smoke")
            String fromCronJob) {}
}
