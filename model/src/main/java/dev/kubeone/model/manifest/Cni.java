package dev.kubeone.model.manifest;

import static dev.kubeone.model.fields.NumberCheck.MTU;

import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.Field;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The CNI plugin. Exactly one block is non-null. With {@code external}, the operator deploys a plugin as an addon.
 *
 * @param canal Calico with Flannel.
 * @param cilium Cilium.
 * @param weaveNet Weave Net. Rejected because it is no longer maintained.
 * @param external Use a user-managed CNI plugin, deployed as an addon.
 * @param flannel Flannel, a lightweight CNI plugin without network policy support.
 */
@Block("pod network")
public record Cni(
        @Field(like = "{mtu: 1450}") @Nullable Canal canal,
        @Field(like = "{enableHubble: true}") @Nullable Cilium cilium,
        @Nullable WeaveNet weaveNet,
        @Field(like = "{}") @Nullable External external,
        @Field(like = "{}") @Nullable Flannel flannel) {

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

    /** @param mtu MTU of the pod network. */
    @Block("Canal")
    public record Canal(
            @Field(
                    in = MTU,
                    shown = "8951 on AWS, 1410 on GCE, 1400 on Hetzner and OpenStack, otherwise 1450",
                    like = "1450")
            @Nullable
            Integer mtu) {}

    /**
     * @param kubeProxyReplacement Whether Cilium replaces kube-proxy.
     * @param enableHubble Deploy Hubble for network observability.
     * @param enableL2Announcements Respond to ARP requests for external Service IPs.
     * @param enableGatewayAPI Enable Gateway API support. Provide the CRDs, v1.6.1 or later, and a GatewayClass for
     *     {@code io.cilium/gateway-controller} as an addon.
     * @param enableLocalRedirectPolicy Enable local redirect policies, with a node-local DNS cache.
     */
    @Block("Cilium")
    public record Cilium(
            @Field(
                    oneOf = {"strict", "disabled"},
                    or = "disabled")
            String kubeProxyReplacement,

            boolean enableHubble,
            boolean enableL2Announcements,
            boolean enableGatewayAPI,
            boolean enableLocalRedirectPolicy) {

        public boolean replacesKubeProxy() {
            return "strict".equals(kubeProxyReplacement);
        }
    }

    /**
     * Weave Net, which is no longer maintained.
     *
     * @param encrypted Encrypt packets between nodes.
     */
    @Block("Weave Net")
    public record WeaveNet(boolean encrypted) {}

    /** Marks a user-managed CNI plugin. */
    @Block("external pod network")
    public record External() {}

    /**
     * Flannel, which provides only pod-to-pod connectivity.
     *
     * @param backend Transport between nodes: a VXLAN tunnel, or direct routes between nodes on the same network.
     * @param mtu MTU of the pod network.
     */
    @Block("Flannel")
    public record Flannel(
            @Field(
                    oneOf = {"vxlan", "host-gw"},
                    or = "vxlan")
            String backend,

            @Field(in = MTU, shown = "the MTU of the host network, minus 50 with `vxlan`", like = "1450") @Nullable
            Integer mtu) {
        /** Tunnels traffic between nodes. Works on any network. */
        public static final String VXLAN = "vxlan";
    }
}
