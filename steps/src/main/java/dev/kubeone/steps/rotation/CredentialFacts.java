package dev.kubeone.steps.rotation;

import dev.kubeone.hosts.HostSession;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.steps.step.StepContext;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The public facts about the credentials of the control planes.
 *
 * @param published when pods and joining nodes first received the current files
 * @param now by the same clock
 * @param tokenKey the ID of the key that signs service account tokens
 * @param oldCas the CAs that a rotation replaces, as base64 DER
 */
record CredentialFacts(Instant published, Instant now, String tokenKey, List<String> oldCas) {
    private static final String WHAT = "read the state of the rotation";

    /** Reads the first control plane. Until it has published anything, everything counts as older. */
    static CredentialFacts read(Function<HostConfig, HostSession> sessions, List<HostConfig> controlPlanes) {
        var values = HostReads.output(sessions, controlPlanes.get(0), "rotation/read-signer.sh", WHAT)
                .lines()
                .map(line -> line.split("=", 2))
                .filter(words -> words.length == 2)
                .collect(Collectors.groupingBy(
                        words -> words[0], Collectors.mapping(words -> words[1], Collectors.toList())));
        var now = one(values, "now");
        return new CredentialFacts(
                Instant.ofEpochSecond(Long.parseLong(
                        values.getOrDefault("published", List.of(now)).get(0))),
                Instant.ofEpochSecond(Long.parseLong(now)),
                one(values, "tokenKey"),
                values.getOrDefault("oldCa", List.of()));
    }

    static CredentialFacts read(StepContext context) {
        return read(context::session, context.input().controlPlanes());
    }

    private static String one(Map<String, List<String>> values, String name) {
        return values.getOrDefault(name, List.of()).stream()
                .filter(value -> !value.isEmpty())
                .findFirst()
                .orElseThrow(() -> FailureKind.COMMAND_FAILED.error(
                        WHAT,
                        "",
                        "the first control plane did not report " + name,
                        "check /etc/kubernetes/pki/sa.key on that host, then retry"));
    }
}
