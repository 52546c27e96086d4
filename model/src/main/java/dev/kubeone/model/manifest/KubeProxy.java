package dev.kubeone.model.manifest;

import static dev.kubeone.model.fields.TextCheck.ANY_CIDR;
import static dev.kubeone.model.fields.TextCheck.DURATION;

import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.Field;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * kube-proxy settings. The mode defaults to iptables.
 *
 * @param skipInstallation Do not install kube-proxy, because the CNI plugin replaces it.
 * @param ipvs Run kube-proxy in IPVS mode.
 * @param iptables Run kube-proxy in iptables mode. This is the default mode.
 * @param nftables Run kube-proxy in nftables mode. Requires Linux 5.13 or later.
 * @param extraConfig Other fields of the KubeProxyConfiguration.
 */
@Block("kube-proxy")
public record KubeProxy(
        boolean skipInstallation,
        @Nullable Ipvs ipvs,
        @Field(like = "{}") @Nullable IpTables iptables,
        @Field(like = "{}") @Nullable NfTables nftables,

        @Field(like = "{metricsBindAddress: \"0.0.0.0:10249\"}")
        Map<String, Object> extraConfig) {
    public KubeProxy {
        extraConfig = FreeForm.copyOf(extraConfig);
    }

    /** Marks kube-proxy in iptables mode. */
    @Block("iptables")
    public record IpTables() {}

    /** Marks kube-proxy in nftables mode. */
    @Block("nftables")
    public record NfTables() {}

    /** Returns the mode name used in the kube-proxy configuration. */
    public String mode() {
        return ipvs != null ? "ipvs" : nftables != null ? "nftables" : "iptables";
    }

    /**
     * Settings for IPVS mode. Empty strings select the kube-proxy defaults.
     *
     * @param scheduler IPVS scheduling algorithm.
     * @param excludeCIDRs CIDRs whose IPVS rules kube-proxy does not clean up.
     * @param strictARP Respond to ARP requests for local addresses only.
     * @param tcpTimeout Timeout for idle TCP connections.
     * @param tcpFinTimeout Timeout for TCP connections after a FIN.
     * @param udpTimeout Timeout for UDP packets.
     */
    @Block("ipvs")
    public record Ipvs(
            @Field(
                    oneOf = {"rr", "wrr", "lc", "wlc", "lblc", "lblcr", "sh", "dh", "sed", "nq", "fo", "ovf", "mh"},
                    like = "rr")
            String scheduler,

            @Field(is = ANY_CIDR, like = "[10.0.0.0/8]") List<String> excludeCIDRs,
            boolean strictARP,
            @Field(is = DURATION, like = "15m") String tcpTimeout,
            @Field(is = DURATION, like = "2m") String tcpFinTimeout,
            @Field(is = DURATION, like = "5m") String udpTimeout) {
        public Ipvs {
            excludeCIDRs = List.copyOf(excludeCIDRs);
        }
    }
}
