package dev.kubeone.model.manifest;

import java.util.List;

/** TLS cipher suites per component. An empty list selects the component's defaults. */
public record TlsCipherSuites(List<String> apiServer, List<String> etcd, List<String> kubelet) {
    static final TlsCipherSuites DEFAULTS = new TlsCipherSuites(List.of(), List.of(), List.of());

    public TlsCipherSuites {
        apiServer = apiServer == null ? List.of() : List.copyOf(apiServer);
        etcd = etcd == null ? List.of() : List.copyOf(etcd);
        kubelet = kubelet == null ? List.of() : List.copyOf(kubelet);
    }
}
