package dev.kubeone.hosts;

import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;

/**
 * A script that continues to run on the host if the connection is lost.
 *
 * @param id the same for every attempt; letters, digits, dots and dashes
 * @param name identifies the job in messages and to simulated hosts, such as "KubeadmInit"
 * @param script a bash script
 * @param environment environment variables; stored in the ledger, so they must not contain secrets
 * @param secrets variables that must never appear in the ledger, logs or command lines. They are requested only when
 *     the job starts and are passed through an in-memory 0600 file that is deleted by the time the job exits
 * @param fence a fencing token; rejected if the host has seen a higher one in the same scope
 * @param scope the scope of the fencing token, which is the cluster name
 * @param timeout the time after which the job is stopped, measured on the host from its start
 */
public record Job(
        String id,
        String name,
        String script,
        Map<String, String> environment,
        Supplier<Map<String, Secret>> secrets,
        long fence,
        String scope,
        Duration timeout) {
    /** For a job without secrets, which starts one round trip sooner. */
    public static final Supplier<Map<String, Secret>> NO_SECRETS = Map::of;

    public Job {
        environment = Map.copyOf(environment);
    }
}
