package dev.kubeone.model.manifest;

import static dev.kubeone.model.fields.TextCheck.CIPHER_SUITE;

import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.Field;
import java.util.List;

/**
 * TLS cipher suites per component. An empty list selects the component's defaults.
 *
 * @param apiServer Cipher suites for the API server.
 * @param etcd Cipher suites for etcd.
 * @param kubelet Cipher suites for the kubelet.
 */
@Block("TLS cipher suites")
public record TlsCipherSuites(
        @Field(
                is = CIPHER_SUITE,
                shown = "the component's defaults",
                like = "[TLS_AES_128_GCM_SHA256, TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256]")
        List<String> apiServer,

        @Field(
                is = CIPHER_SUITE,
                shown = "the component's defaults",
                like = "[TLS_AES_128_GCM_SHA256, TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256]")
        List<String> etcd,

        @Field(
                is = CIPHER_SUITE,
                shown = "the component's defaults",
                like = "[TLS_AES_128_GCM_SHA256, TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256]")
        List<String> kubelet) {

    public TlsCipherSuites {
        apiServer = List.copyOf(apiServer);
        etcd = List.copyOf(etcd);
        kubelet = List.copyOf(kubelet);
    }
}
