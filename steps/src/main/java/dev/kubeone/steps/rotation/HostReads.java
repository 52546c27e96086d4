package dev.kubeone.steps.rotation;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.HostSession;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.steps.hosts.HostFailures;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.ScriptReport;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;

/** Runs the read-only scripts of a rotation on control planes. */
final class HostReads {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private HostReads() {}

    /** @throws OperatorException if the host is unreachable or the script fails */
    static String output(Function<HostConfig, HostSession> sessions, HostConfig host, String path, String what) {
        var script = Script.file(path).with("rotation/rotation.sh", "pki/certificates.sh");
        try {
            var result = sessions.apply(host).run(new Command(path, script.text(), Map.of(), LIMIT));
            if (!result.succeeded()) {
                throw new OperatorException(ScriptReport.failure(what, host.displayName(), result));
            }
            return result.stdout().strip();
        } catch (HostException e) {
            throw new OperatorException(HostFailures.of(what, e), e);
        }
    }
}
