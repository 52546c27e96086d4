package dev.kubeone.model.facts;

import dev.kubeone.model.manifest.CloudProvider;
import java.util.Locale;

/** The node name of a host that has no {@code hostname} in the manifest. */
public final class DefaultNodeName {
    private DefaultNodeName() {}

    /**
     * The kernel's host name, except on AWS, whose cloud controller manager needs the fully qualified name. A host that has
     * already registered keeps its name.
     *
     * @return the name in lower case; "" for an unreachable host
     */
    public static String of(CloudProvider provider, HostFacts host, ApiFacts api) {
        if (!host.cluster().nodeName().isEmpty()) {
            return host.cluster().nodeName();
        }
        var hostname = host.machine().hostname().toLowerCase(Locale.ROOT);
        var fqdn = host.machine().fqdn().toLowerCase(Locale.ROOT);
        return provider.aws() == null || fqdn.isEmpty() || registeredAs(hostname, host, api) ? hostname : fqdn;
    }

    /** Covers a member whose kubelet certificate is missing or unreadable. */
    private static boolean registeredAs(String name, HostFacts host, ApiFacts api) {
        return (host.cluster().kubeletConf() || host.cluster().complete())
                && api.nodes().stream().anyMatch(node -> node.name().equals(name));
    }
}
