package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;
import java.util.Set;

/** The kubelet's probes carry no credentials. If the API server rejects them, the kubelet restarts it indefinitely. */
final class ProbesOfApiServer implements Rule {
    private static final String FLAG = "anonymous-auth";

    /** The values that Go parses as false. */
    private static final Set<String> FALSE = Set.of("0", "f", "F", "false", "FALSE", "False");

    @Override
    public String sentence() {
        return "The API server flag `anonymous-auth` must not be false, because the kubelet's probes are "
                + "anonymous.";
    }

    @Override
    public List<String> fields() {
        return List.of("controlPlaneComponents.apiServer.flags");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        var flags = cluster.controlPlaneComponents().apiServer().flags();
        if (FALSE.contains(flags.getOrDefault(FLAG, ""))) {
            findings.problem(
                    "controlPlaneComponents.apiServer.flags." + FLAG,
                    "must not be false, because the kubelet restarts an API server that rejects its anonymous probes",
                    "Remove the flag. To reject all other anonymous requests, set authentication-config to a file under"
                            + " /etc/kubernetes/pki with an AuthenticationConfiguration whose anonymous.conditions list"
                            + " /livez, /readyz and /healthz");
        }
    }
}
