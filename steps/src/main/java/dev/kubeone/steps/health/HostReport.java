package dev.kubeone.steps.health;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.health.Condition;
import dev.kubeone.model.health.Health;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.steps.etcd.report.MemberReport;
import dev.kubeone.steps.pki.PrintedCertificate;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What {@code host-health.sh} printed about one host.
 *
 * @param failure why the host could not be checked, or null
 */
record HostReport(
        HostConfig host,
        boolean controlPlane,
        Map<String, String> values,
        List<PrintedCertificate> certificates,
        MemberReport etcd,
        @Nullable Failure failure) {
    static final Condition UNREACHABLE = Condition.unknown("the host could not be checked");

    private static final Condition PLAINTEXT =
            new Condition(Health.HEALTHY, "stores Secrets in plaintext; set features.encryptionProviders.enable: true");
    private static final Pattern NODE = Pattern.compile("CN=system:node:([^,]+)");

    static HostReport of(HostConfig host, boolean controlPlane, String output) {
        var values = new TreeMap<String, String>();
        output.lines()
                .map(line -> line.split("=", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> values.put(parts[0], parts[1].strip()));
        return new HostReport(host, controlPlane, values, PrintedCertificate.in(output), MemberReport.of(output), null);
    }

    static HostReport failed(HostConfig host, boolean controlPlane, Failure failure) {
        return new HostReport(host, controlPlane, Map.of(), List.of(), MemberReport.failed(failure), failure);
    }

    String name() {
        return host.displayName();
    }

    boolean reachable() {
        return failure == null;
    }

    /** Whether the host has joined a cluster. */
    boolean member() {
        return values.containsKey("member");
    }

    boolean rebootRequired() {
        return values.containsKey("rebootRequired");
    }

    boolean hasAdminConf() {
        return values.containsKey("adminConf");
    }

    /** The kubelet's state according to systemd, such as "active", or "". */
    String kubeletState() {
        return values.getOrDefault("kubelet", "");
    }

    String version(String component) {
        return values.getOrDefault("version." + component, "");
    }

    /** The node name in the kubelet's certificate, or else the name that the host would register with. */
    String nodeName() {
        return certificate("kubelet-client")
                .map(found -> NODE.matcher(found.getSubjectX500Principal().getName()))
                .filter(Matcher::find)
                .map(matcher -> matcher.group(1))
                .orElseGet(() -> (host.hostname().isEmpty() ? values.getOrDefault("hostname", name()) : name())
                        .toLowerCase(Locale.ROOT));
    }

    boolean hasAddress(String address) {
        return address.equals(host.privateAddress()) || address.equals(host.publicAddress());
    }

    boolean checked(String component) {
        return values.containsKey("health." + component);
    }

    Condition condition(String component) {
        if (!reachable()) {
            return UNREACHABLE;
        }
        var words = values.getOrDefault("health." + component, "").split(" ", 2);
        var reason = words.length == 2 ? words[1] : "the probe returned no readable result";
        return switch (words[0]) {
            case "HEALTHY" ->
                component.equals("kube-apiserver") && values.containsKey("plaintext") ? PLAINTEXT : Condition.HEALTHY;
            case "UNHEALTHY" -> Condition.unhealthy(reason);
            default -> Condition.unknown(reason);
        };
    }

    List<String> certificateNames() {
        return certificates.stream()
                .map(PrintedCertificate::name)
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns a file's first certificate, or empty if it is missing or cannot be parsed. */
    Optional<X509Certificate> certificate(String name) {
        return certificates.stream()
                .filter(printed -> printed.name().equals(name))
                .findFirst()
                .flatMap(PrintedCertificate::parsed);
    }
}
