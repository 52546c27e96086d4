package dev.kubeone.manifests.fields;

import static dev.kubeone.manifests.fields.Kinds.flag;
import static dev.kubeone.manifests.fields.Kinds.marker;
import static dev.kubeone.manifests.fields.Kinds.number;

import dev.kubeone.manifests.rules.NumberCheck;
import dev.kubeone.manifests.schema.Choice;
import dev.kubeone.manifests.schema.Field;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.model.manifest.Cni;
import java.util.List;

/** Fields of {@link Cni}. */
final class CniFields {

    static final Field<Integer> MTU = number("mtu", NumberCheck.MTU, "MTU of the pod network.")
            .orNull()
            .orDerived("8951 on AWS, 1410 on GCE, 1400 on Hetzner and OpenStack, otherwise 1450")
            .like("1450");
    static final Field<Cni.Canal> CANAL = Field.of(
                    "canal", Kinds.shape("Canal", v -> new Cni.Canal(v.get(MTU)), MTU), "Calico with Flannel.")
            .orNull()
            .like("{mtu: 1450}");

    static final Field<String> REPLACEMENT = Field.of(
                    "kubeProxyReplacement",
                    new Choice(List.of("strict", "disabled")),
                    "Whether Cilium replaces kube-proxy.")
            .or("disabled");
    static final Field<Boolean> HUBBLE = flag("enableHubble", "Deploy Hubble for network observability.");
    static final Field<Boolean> L2 = flag("enableL2Announcements", "Respond to ARP requests for external Service IPs.");
    static final Field<Boolean> GATEWAY_API = flag(
            "enableGatewayAPI",
            "Enable Gateway API support. Provide the CRDs and a GatewayClass for "
                    + "`io.cilium/gateway-controller` as an addon.");
    static final Field<Boolean> LOCAL_REDIRECT =
            flag("enableLocalRedirectPolicy", "Enable local redirect policies, with a node-local DNS cache.");
    static final Field<Cni.Cilium> CILIUM = Field.of(
                    "cilium",
                    Kinds.shape(
                            "Cilium",
                            v -> new Cni.Cilium(
                                    v.get(REPLACEMENT),
                                    v.get(HUBBLE),
                                    v.get(L2),
                                    v.get(GATEWAY_API),
                                    v.get(LOCAL_REDIRECT)),
                            REPLACEMENT,
                            HUBBLE,
                            L2,
                            GATEWAY_API,
                            LOCAL_REDIRECT),
                    "Cilium.")
            .orNull()
            .like("{enableHubble: true}");

    static final Field<Boolean> ENCRYPTED = flag("encrypted", "Encrypt packets between nodes.");
    static final Field<Cni.WeaveNet> WEAVE = Field.of(
                    "weaveNet",
                    Kinds.shape("Weave Net", v -> new Cni.WeaveNet(v.get(ENCRYPTED)), ENCRYPTED),
                    "Weave Net. Rejected because it is no longer maintained.")
            .orNull();
    static final Field<Cni.External> EXTERNAL = marker(
            "external",
            "external pod network",
            Cni.External::new,
            "Use a user-managed CNI plugin, deployed as an addon.");

    static final Field<String> BACKEND = Field.of(
                    "backend",
                    new Choice(List.of(Cni.Flannel.VXLAN, Cni.Flannel.HOST_GW)),
                    "Transport between nodes: a VXLAN tunnel, or direct routes between nodes on the same network.")
            .or(Cni.Flannel.VXLAN);
    static final Field<Integer> FLANNEL_MTU = number("mtu", NumberCheck.MTU, "MTU of the pod network.")
            .orNull()
            .orDerived("the MTU of the host network, minus 50 with `vxlan`")
            .like("1450");
    static final Field<Cni.Flannel> FLANNEL = Field.of(
                    "flannel",
                    Kinds.shape(
                            "Flannel", v -> new Cni.Flannel(v.get(BACKEND), v.get(FLANNEL_MTU)), BACKEND, FLANNEL_MTU),
                    "Flannel, a lightweight CNI plugin without network policy support.")
            .orNull()
            .like("{}");

    static final Shape<Cni> SHAPE = Kinds.shape(
            "pod network",
            v -> new Cni(v.get(CANAL), v.get(CILIUM), v.get(WEAVE), v.get(EXTERNAL), v.get(FLANNEL)),
            CANAL,
            CILIUM,
            WEAVE,
            EXTERNAL,
            FLANNEL);

    private CniFields() {}
}
