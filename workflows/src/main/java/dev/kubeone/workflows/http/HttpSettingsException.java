package dev.kubeone.workflows.http;

import java.io.IOException;

/** Thrown if a request cannot succeed until the proxy or CA settings change. The message says which. */
public final class HttpSettingsException extends IOException {
    private static final long serialVersionUID = 1;

    HttpSettingsException(String message) {
        super(message);
    }

    HttpSettingsException(String message, Throwable cause) {
        super(message, cause);
    }
}
