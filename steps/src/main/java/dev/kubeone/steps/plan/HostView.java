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
 * The desired and observed state of one host, for planning.
 *
 * @param family the OS family; null if unsupported, which a guard reports
 * @param defaultNodeName the node name if the manifest sets no {@code hostname}
 * @param node the Node object, or null
 */
public record HostView(
        HostConfig config,
        HostFacts facts,
        NodeRole role,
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

    /** Returns the node name. After registration, this is the registered name. */
    public String nodeName() {
        if (!facts.cluster().nodeName().isEmpty()) {
            return facts.cluster().nodeName();
        }
        return config.hostname().isEmpty() ? defaultNodeName : config.hostname().toLowerCase(Locale.ROOT);
    }

    public boolean controlPlane() {
        return role == NodeRole.CONTROL_PLANE;
    }

    /** Whether the host has finished joining this cluster. */
    public boolean member() {
        return facts.cluster().kubeletConf() && (facts.cluster().complete() || node != null);
    }

    /** Whether the host is a member but its Node was deleted. False if the API is unavailable. */
    public boolean nodeMissing(ClusterView view) {
        return member() && node == null && view.facts().api().reachable();
    }

    /**
     * Returns the Node that the host had before it was reinstalled. A Node with a different address belongs to another
     * machine.
     */
    public Optional<String> nodeOfBefore() {
        return Optional.ofNullable(node)
                .filter(old -> !member() && old.addresses().contains(config.privateAddress()))
                .map(NodeFacts::name);
    }

    /** Whether the node is Ready, which implies that the API responded. */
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

    /** The addresses of its Node, if the host has moved to the manifest's address. */
    public Optional<String> previousAddresses() {
        return otherAddresses().filter(any -> !hasSecondAddress());
    }

    /** Whether the API server has the manifest's address, and the kubelet has another one. */
    public boolean hasSecondAddress() {
        return controlPlane()
                && otherAddresses().isPresent()
                && facts.checks().stream().anyMatch(fact -> fact.is("advertisesAddress"));
    }

    /** The addresses of its Node, if the manifest's address is not among them. */
    private Optional<String> otherAddresses() {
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

    /** Whether the host was renamed after its node joined. */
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
