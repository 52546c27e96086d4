package dev.kubeone.steps.encryption;

import dev.kubeone.hosts.Command;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.steps.apiserver.Encryption;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.StepContext;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;

/** Refuses a custom encryption configuration that would make data unreadable, also during its rollout or a rollback. */
public final class KeyChange {
    private KeyChange() {}

    /** @throws OperatorException if the step's host must not get the configuration */
    public static void check(StepContext context, Encryption.Inputs encryption) {
        var target = context.input().target();
        for (var given : EncryptionSecrets.given(context, encryption).values()) {
            var own = running(context, target);
            if (own.strip().equals(given.reveal().strip())) {
                return;
            }
            var wanted = Keyring.parse(given.reveal())
                    .orElseThrow(() ->
                            refused(target, "it has no resource, or one without a provider", "fix the configuration"));
            for (var host : context.input().controlPlanes()) {
                Keyring.parse(running(context, host)).ifPresent(current -> checkWriters(host, current, wanted));
            }
            Keyring.parse(own).ifPresent(current -> checkStored(context, current, wanted));
        }
    }

    private static void checkWriters(HostConfig host, Keyring current, Keyring wanted) {
        current.unreadableBy(wanted).ifPresent(what -> {
            throw refused(
                    host,
                    "the API server writes " + what + ", which the new configuration cannot read",
                    "copy that provider from " + Encryption.PATH
                            + " into the configuration, and add new keys after it");
        });
        wanted.unreadableBy(current).ifPresent(what -> {
            throw refused(
                    host,
                    "the new configuration writes " + what + ", which the running API server cannot read yet",
                    "add that provider after the current one, and move it to the front in a later run");
        });
    }

    private static void checkStored(StepContext context, Keyring current, Keyring wanted) {
        var host = context.input().target();
        var script = Script.file("encryption/stored-keys.sh").with("etcd/etcd.sh");
        for (var line : output(context, host, "stored-keys", script, Duration.ofMinutes(10))
                .lines()
                .toList()) {
            var stored = line.split(" ", 2);
            if (current.loses(wanted, stored[0], stored[1])) {
                throw refused(
                        host,
                        "etcd still stores " + Keyring.describe(stored[0], stored[1])
                                + ", which the new configuration cannot read",
                        "keep that provider, or rewrite the objects first, for example: kubectl get secrets -A -o json | kubectl replace -f -");
            }
        }
    }

    private static String running(StepContext context, HostConfig host) {
        var script = Script.file("encryption/running-encryption.sh").with("access/api-server-files.sh");
        var encoded = output(context, host, "running-encryption", script, Duration.ofSeconds(20));
        return new String(Base64.getMimeDecoder().decode(encoded), StandardCharsets.UTF_8);
    }

    private static String output(StepContext context, HostConfig host, String name, Script script, Duration limit) {
        var result = context.session(host).run(new Command(name, script.text(), Map.of(), limit));
        if (!result.succeeded()) {
            throw FailureKind.COMMAND_FAILED.error(
                    "check which encryption keys are in use",
                    host.displayName(),
                    name + " exited with code " + result.exitCode() + ": "
                            + result.stderr().strip(),
                    "run kubeone-client etcd status, fix the cause, then retry");
        }
        return result.stdout();
    }

    private static OperatorException refused(HostConfig host, String why, String next) {
        return FailureKind.WAITING_FOR_DECISION.error(
                "change the encryption configuration",
                host.displayName(),
                why,
                "cancel this run; before the next apply, " + next);
    }
}
