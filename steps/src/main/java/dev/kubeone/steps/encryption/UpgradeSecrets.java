package dev.kubeone.steps.encryption;

import dev.kubeone.hosts.Secret;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.steps.apiserver.Encryption;
import dev.kubeone.steps.step.StepContext;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What the upgrade of a control plane is told only when it starts: what secrets are encrypted with, and what people set on
 * CoreDNS and kube-proxy. kubeadm replaces these two whole, with the last control plane that reaches the new version.
 */
public final class UpgradeSecrets {
    private static final String CHANGED_BY_OTHERS = "CHANGED_BY_OTHERS";

    private UpgradeSecrets() {}

    /** What scripts get. */
    public static Set<String> names() {
        var names = new TreeSet<>(EncryptionSecrets.NAMES);
        names.add(CHANGED_BY_OTHERS);
        return names;
    }

    /**
     * Without an API the second is not in it: an attempt that was cut off may have left the only API server away, and the script
     * puts that back before it needs to know.
     */
    public static Map<String, Secret> given(StepContext context, Encryption.Inputs encryption) {
        var given = new TreeMap<>(EncryptionSecrets.given(context, encryption));
        try (var api = context.api()) {
            var lines = api.kubeadmAddons().changedByOthers().entrySet().stream()
                    .map(object -> object.getKey() + " " + object.getValue())
                    .collect(Collectors.joining("\n"));
            given.put(CHANGED_BY_OTHERS, new Secret(lines));
        } catch (OperatorException e) {
            if (e.failure().kind() != FailureKind.KUBERNETES_API) {
                throw e;
            }
            context.progress().line("what people set on CoreDNS and kube-proxy is not known: " + e.getMessage());
        }
        return given;
    }
}
