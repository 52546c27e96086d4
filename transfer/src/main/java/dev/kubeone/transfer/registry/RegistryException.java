package dev.kubeone.transfer.registry;

import dev.kubeone.transfer.http.Http;
import java.io.IOException;
import java.net.http.HttpResponse;

/** Thrown if a registry responds, but not as requested. The message has no response body, which may echo credentials. */
public final class RegistryException extends IOException {
    private static final long serialVersionUID = 1;

    /** What a user can do something about. */
    public enum Reason {
        DENIED,
        NOT_FOUND,
        /** A later attempt may succeed. */
        BUSY,
        RATE_LIMITED,
        PLAIN_HTTP,
        INVALID
    }

    private final Reason reason;

    RegistryException(Reason reason, String why) {
        super(why);
        this.reason = reason;
    }

    static RegistryException of(HttpResponse<?> response) {
        var status = response.statusCode();
        var reason = switch (status) {
            case 401, 403 -> Reason.DENIED;
            case 404 -> Reason.NOT_FOUND;
            case 429 -> Reason.RATE_LIMITED;
            default -> status >= 500 || status == 408 ? Reason.BUSY : Reason.INVALID;
        };
        return new RegistryException(
                reason, Http.withoutSecrets(response.uri().toString()) + " returned HTTP " + status);
    }

    public Reason reason() {
        return reason;
    }
}
