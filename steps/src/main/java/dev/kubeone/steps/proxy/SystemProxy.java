package dev.kubeone.steps.proxy;

import dev.kubeone.steps.plan.HostView;
import java.util.Optional;

/** The default proxy of a host's systemd services, without its password. The operating system's check collects it. */
public record SystemProxy(String url, String noProxy, String https) {
    static Optional<SystemProxy> of(HostView host) {
        return host.facts().checks().stream()
                .filter(fact -> fact.key().equals("os.proxy"))
                .findFirst()
                .map(fact -> new SystemProxy(fact.value(0), fact.value(1), fact.value(2)));
    }
}
