package dev.kubeone.model.manifest;

import static dev.kubeone.model.fields.TextCheck.NO_PROXY;
import static dev.kubeone.model.fields.TextCheck.PROXY_URL;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.Defaults;
import dev.kubeone.model.fields.Field;
import dev.kubeone.model.fields.Field.Form;

/**
 * HTTP proxies that hosts use to reach packages and images; empty means none.
 *
 * @param http Proxy for HTTP.
 * @param https Proxy for HTTPS.
 * @param noProxy Destinations that bypass the proxy. If a proxy is set, loopback, the service domain, and the pod and service
 *     subnets are prepended.
 * @param username Reference to the username for both proxies.
 * @param password Reference to the password for both proxies.
 */
@Block("proxy")
public record Proxy(
        @Field(is = PROXY_URL, like = "http://proxy.example.com:3128")
        String http,

        @Field(is = PROXY_URL, like = "http://proxy.example.com:3128")
        String https,

        @Field(is = NO_PROXY, like = "192.168.0.0/16,.example.com")
        String noProxy,

        @Field(as = Form.SECRET, like = "env:PROXY_USER") @JsonInclude(JsonInclude.Include.NON_EMPTY)
        String username,

        @Field(as = Form.SECRET, like = "env:PROXY_PASSWORD") @JsonInclude(JsonInclude.Include.NON_EMPTY)
        String password) {
    public static final Proxy NONE = Defaults.of(Proxy.class);

    public boolean configured() {
        return !http.isEmpty() || !https.isEmpty();
    }
}
