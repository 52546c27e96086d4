package dev.kubeone.steps.etcd;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.kubeone.hosts.Command;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.StepContext;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks the health of each etcd member from its own host. */
public final class EtcdHealth {
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private EtcdHealth() {}

    /**
     * Returns the first problem, or empty if the member on each host is healthy and lists the expected number of
     * started members.
     */
    public static Optional<String> problem(StepContext context, List<HostConfig> hosts, int wanted) {
        return hosts.stream()
                .map(host -> problem(context, host, wanted))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static Optional<String> problem(StepContext context, HostConfig host, int wanted) {
        var result = context.session(host)
                .run(new Command(
                        "etcd-health",
                        Script.file("etcd/etcd-health.sh").with("etcd/etcd.sh").text(),
                        Map.of(),
                        Duration.ofSeconds(20)));
        if (!result.succeeded()) {
            return Optional.of("etcd on " + host.displayName() + " does not respond");
        }
        var lines = Arrays.stream(result.stdout().split("\n"))
                .filter(line -> !line.isBlank())
                .toList();
        var health = lines.isEmpty() ? JSON.missingNode() : parse(lines.get(0));
        if (lines.size() < 2 || !EtcdResponses.healthy(health)) {
            return Optional.of("etcd on " + host.displayName() + " is not healthy" + EtcdResponses.reason(health));
        }
        var voting = EtcdResponses.voting(parse(lines.get(1)));
        return voting == wanted
                ? Optional.empty()
                : Optional.of("etcd on " + host.displayName() + " lists " + voting + " of " + wanted + " members");
    }

    private static JsonNode parse(String json) {
        try {
            return JSON.readTree(json);
        } catch (JsonProcessingException e) {
            throw new OperatorException(
                    FailureKind.ETCD, "query etcd", "", "the response is not JSON", "check the etcd log");
        }
    }
}
