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
 * The inputs that a control plane upgrade receives only when it starts: the encryption configuration, and user changes
 * to CoreDNS and kube-proxy. kubeadm replaces both addons entirely when it upgrades the last control plane.
 */
public final class UpgradeSecrets {
    private static final String CHANGED_BY_OTHERS = "CHANGED_BY_OTHERS";

    private UpgradeSecrets() {}

    /** The names of the secrets passed to scripts. */
    public static Set<String> names() {
        var names = new TreeSet<>(EncryptionSecrets.NAMES);
        names.add(CHANGED_BY_OTHERS);
        return names;
    }

    /**
     * Omits the user changes if the API is unavailable. An interrupted attempt may have left the only API server down,
     * and the script restores it before it needs them.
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
            context.progress().line("could not read user changes to CoreDNS and kube-proxy: " + e.getMessage());
        }
        return given;
    }
}
