package dev.kubeone.steps.plan;

import dev.kubeone.catalog.os.OsFamily;
import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.PackageSources;
import dev.kubeone.model.network.IpAddress;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One host as planning sees it: what is wanted of it beside what it is.
 *
 * @param family its family of operating systems; null where it is not supported, which a guard reports
 * @param defaultNodeName the name of its Node if the manifest has no {@code hostname} for it
 * @param node its Node object, or null
 */
public record HostView(
        HostConfig config,
        HostFacts facts,
        Role role,
        @Nullable OsFamily family,
        String defaultNodeName,
        @Nullable NodeFacts node) {

    public String name() {
        return config.displayName();
    }

    HostView with(NodeFacts other) {
        return new HostView(config, facts, role, family, defaultNodeName, other);
    }

    /** Only a {@linkplain #supported supported} host has one. */
    @Override
    public OsFamily family() {
        return Objects.requireNonNull(family, () -> name() + " has no supported operating system");
    }

    public boolean supported() {
        return family != null;
    }

    /** The name of its Node: the one it registered with, once it has. */
    public String nodeName() {
        if (!facts.cluster().nodeName().isEmpty()) {
            return facts.cluster().nodeName();
        }
        return config.hostname().isEmpty() ? defaultNodeName : config.hostname().toLowerCase(Locale.ROOT);
    }

    public boolean controlPlane() {
        return role == Role.CONTROL_PLANE;
    }

    /** Whether the host is a finished member of this cluster. */
    public boolean member() {
        return facts.cluster().kubeletConf() && (facts.cluster().complete() || node != null);
    }

    /** Whether the host is a member and the API, which answers, has no Node for it: somebody deleted it. */
    public boolean nodeMissing(ClusterView view) {
        return member() && node == null && view.facts().api().reachable();
    }

    /**
     * The Node that a host had before it was reinstalled. At the host's own address: under any other it is another
     * machine's.
     */
    public Optional<String> nodeOfBefore() {
        return Optional.ofNullable(node)
                .filter(old -> !member() && old.addresses().contains(config.privateAddress()))
                .map(NodeFacts::name);
    }

    /** Whether its node is Ready; the API has answered then. */
    public boolean ready() {
        return node != null && node.ready();
    }

    /** Whether the host is reachable and all its collectors finished. Otherwise missing facts prove nothing. */
    public boolean observed() {
        return facts.reachable() && incomplete().findAny().isEmpty();
    }

    /** One problem for each collector that failed or timed out. */
    public Stream<Problem> incomplete() {
        return facts.checks().stream()
                .filter(fact -> fact.is(CheckFact.INCOMPLETE))
                .map(fact -> Problem.unknown(fact.value(0), fact.value(1)));
    }

    /** The addresses of its Node, if the manifest's address is not among them. */
    public Optional<String> previousAddresses() {
        var wanted = IpAddress.parse(config.privateAddress());
        if (!member() || node == null || wanted.isEmpty()) {
            return Optional.empty();
        }
        var known = node.addresses().stream()
                .filter(each -> IpAddress.parse(each).isPresent())
                .toList();
        return known.isEmpty()
                        || known.stream().anyMatch(each -> IpAddress.parse(each).equals(wanted))
                ? Optional.empty()
                : Optional.of(String.join(", ", known));
    }

    /** Whether the host has another name than the one that its node joined with. */
    public boolean renamed() {
        return member() && !facts.cluster().registersAs().isEmpty();
    }

    public PackageSources.Method method(PackageSources sources) {
        var wanted = sources.kubernetes().method();
        return wanted == PackageSources.Method.auto
                ? PackageSources.Method.valueOf(family().method().name())
                : wanted;
    }
}
