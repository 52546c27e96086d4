package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/**
 * Rejects fields that have no effect without another field. No rule requires a key or an agent, because the agent is
 * the default.
 */
final class DependentFields implements Rule {
    @Override
    public String sentence() {
        return "`sshPrivateKeyPassphrase` and `sshCertFile` require `sshPrivateKeyFile`. Bastion fields "
                + "require `bastion`.";
    }

    @Override
    public List<String> fields() {
        return PlacedHost.fields(
                "sshPrivateKeyPassphrase",
                "sshCertFile",
                "sshPrivateKeyFile",
                "bastion",
                "bastionPrivateKeyFile",
                "bastionHostPublicKey");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        for (PlacedHost placed : PlacedHost.of(cluster)) {
            HostConfig host = placed.host();
            goesWith(
                    placed,
                    "sshPrivateKeyPassphrase",
                    host.sshPrivateKeyPassphrase(),
                    "sshPrivateKeyFile",
                    host.sshPrivateKeyFile(),
                    findings);
            goesWith(
                    placed, "sshCertFile", host.sshCertFile(), "sshPrivateKeyFile", host.sshPrivateKeyFile(), findings);
            goesWith(
                    placed, "bastionPrivateKeyFile", host.bastionPrivateKeyFile(), "bastion", host.bastion(), findings);
            goesWith(placed, "bastionHostPublicKey", host.bastionHostPublicKey(), "bastion", host.bastion(), findings);
        }
    }

    private static void goesWith(
            PlacedHost placed, String field, String value, String needed, String other, Findings findings) {
        if (!value.isEmpty() && other.isEmpty() && !findings.unread(placed.field(needed))) {
            findings.problem(
                    placed.field(field), "has no effect without " + needed, "Set " + needed + ", or remove this field");
        }
    }
}
