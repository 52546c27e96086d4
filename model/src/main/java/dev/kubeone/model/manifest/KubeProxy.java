package dev.kubeone.model.manifest;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** kube-proxy settings. The mode defaults to iptables. */
public record KubeProxy(
        boolean skipInstallation,
        @Nullable Ipvs ipvs,
        @Nullable IpTables iptables,
        @Nullable NfTables nftables,
        Map<String, Object> extraConfig) {
    public KubeProxy {
        extraConfig = FreeForm.copyOf(extraConfig);
    }

    /** Marks kube-proxy in iptables mode. */
    public record IpTables() {}

    /** Marks kube-proxy in nftables mode. */
    public record NfTables() {}

    /** Returns the mode name used in the kube-proxy configuration. */
    public String mode() {
        return ipvs != null ? "ipvs" : nftables != null ? "nftables" : "iptables";
    }

    /** Settings for IPVS mode. Empty strings select the kube-proxy defaults. */
    public record Ipvs(
            String scheduler,
            List<String> excludeCIDRs,
            boolean strictARP,
            String tcpTimeout,
            String tcpFinTimeout,
            String udpTimeout) {
        public Ipvs {
            excludeCIDRs = excludeCIDRs == null ? List.of() : List.copyOf(excludeCIDRs);
        }
    }
}
