package dev.kubeone.model.manifest;

import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * HTTP proxies that hosts use to reach packages and images; empty means none.
 *
 * @param username a secret reference, like the password
 */
public record Proxy(
        String http,
        String https,
        String noProxy,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String username,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String password) {
    public static final Proxy NONE = new Proxy("", "", "", "", "");

    public Proxy {
        username = username == null ? "" : username;
        password = password == null ? "" : password;
    }

    public boolean configured() {
        return !http.isEmpty() || !https.isEmpty();
    }
}
