package dev.kubeone.transfer.http;

import java.io.IOException;

/** Thrown if a request cannot succeed until the proxy or CA settings change. The message says which. */
public final class HttpSettingsException extends IOException {
    private static final long serialVersionUID = 1;

    private boolean proxyLogin;

    HttpSettingsException(String message) {
        super(message);
    }

    static HttpSettingsException ofProxyLogin(String message) {
        var failure = new HttpSettingsException(message);
        failure.proxyLogin = true;
        return failure;
    }

    /** Whether a proxy has rejected the user and password, or their absence. */
    public boolean isProxyLogin() {
        return proxyLogin;
    }

    HttpSettingsException(String message, Throwable cause) {
        super(message, cause);
    }
}
