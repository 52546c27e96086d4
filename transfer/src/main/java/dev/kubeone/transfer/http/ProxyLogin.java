package dev.kubeone.transfer.http;

import java.net.Authenticator;
import java.net.PasswordAuthentication;
import org.jspecify.annotations.Nullable;

/**
 * Answers a proxy's challenge once for each connection. The JDK would send a rejected password 20 times, which locks
 * accounts.
 */
final class ProxyLogin extends Authenticator {
    private static final ThreadLocal<Proxies.Server> NEXT = new ThreadLocal<>();

    /** Sets the proxy of the connection that this thread opens next. */
    Authenticator expecting(Proxies.Server proxy) {
        NEXT.set(proxy);
        return this;
    }

    @Override
    protected @Nullable PasswordAuthentication getPasswordAuthentication() {
        var proxy = NEXT.get();
        NEXT.remove();
        return proxy == null || getRequestorType() != RequestorType.PROXY
                ? null
                : new PasswordAuthentication(proxy.user(), proxy.password().toCharArray());
    }
}
