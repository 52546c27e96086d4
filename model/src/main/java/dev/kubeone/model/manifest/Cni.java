package dev.kubeone.model.manifest;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The CNI plugin. Exactly one block is non-null. With {@code external}, the operator deploys a plugin as an addon. */
public record Cni(
        @Nullable Canal canal,
        @Nullable Cilium cilium,
        @Nullable WeaveNet weaveNet,
        @Nullable External external,
        @Nullable Flannel flannel) {

    public static Cni ofExternal() {
        return new Cni(null, null, null, new External(), null);
    }

    public Cni with(Canal other) {
        return new Cni(other, cilium, weaveNet, external, flannel);
    }

    /** Returns the names of the CNI plugins that are set. */
    public List<String> named() {
        List<String> names = new ArrayList<>();
        add(names, "canal", canal);
        add(names, "cilium", cilium);
        add(names, "weaveNet", weaveNet);
        add(names, "external", external);
        add(names, "flannel", flannel);
        return names;
    }

    private static void add(List<String> names, String name, @Nullable Object block) {
        if (block != null) {
            names.add(name);
        }
    }

    /** @param mtu the pod MTU; null until the provider-specific default is applied */
    public record Canal(@Nullable Integer mtu) {}

    /** @param kubeProxyReplacement {@code strict} or {@code disabled} */
    public record Cilium(
            String kubeProxyReplacement,
            boolean enableHubble,
            boolean enableL2Announcements,
            boolean enableGatewayAPI,
            boolean enableLocalRedirectPolicy) {

        public boolean replacesKubeProxy() {
            return "strict".equals(kubeProxyReplacement);
        }
    }

    /** Weave Net, which is no longer maintained. */
    public record WeaveNet(boolean encrypted) {}

    /** Marks a user-managed CNI plugin. */
    public record External() {}

    /**
     * Flannel, which provides only pod-to-pod connectivity.
     *
     * @param backend {@link #VXLAN} or {@link #HOST_GW}
     * @param mtu the pod MTU, or null to derive it from the host network
     */
    public record Flannel(String backend, @Nullable Integer mtu) {
        /** Tunnels traffic between nodes. Works on any network. */
        public static final String VXLAN = "vxlan";

        /** Routes traffic directly between nodes, which must be on the same network. */
        public static final String HOST_GW = "host-gw";
    }
}
