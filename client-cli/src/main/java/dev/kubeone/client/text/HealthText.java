package dev.kubeone.client.text;

import dev.kubeone.client.terminal.Colors;
import dev.kubeone.model.health.ClusterHealth;
import dev.kubeone.model.health.ClusterHealth.Certificate;
import dev.kubeone.model.health.Condition;
import dev.kubeone.model.health.Health;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Formats the health of a cluster as tables.
 *
 * @param all whether to list every node and certificate
 */
public record HealthText(ClusterHealth health, long nowMs, boolean all) {
    /** In a larger cluster, workers are listed only if there is something to report. */
    private static final int MOST_NODES = 20;

    public List<String> lines(Colors ink) {
        var lines = new ArrayList<>(List.of(headline(ink)));
        if (health.api().condition().health() != Health.HEALTHY) {
            lines.add("Could not read nodes and components from the Kubernetes API: "
                    + oneLine(health.api().condition().reason()));
        }
        health.unreachable().forEach(failure -> lines.add(failure.sentence()));
        for (var table : List.of(nodes(), controlPlane(), etcd(), components(), certificates())) {
            if (!table.isEmpty()) {
                lines.add("");
                lines.addAll(table.lines());
            }
        }
        if (!health.rebootRequired().isEmpty()) {
            lines.addAll(List.of(
                    "",
                    ink.attention("Reboot required: ") + HostNames.text(health.rebootRequired())
                            + " → kubeone-client reboot --if-required -m FILE"));
        }
        if (!health.newerPatch().isEmpty()) {
            lines.addAll(List.of(
                    "",
                    "Kubernetes " + health.newerPatch()
                            + " is available → set versions.kubernetes, then run kubeone-client apply -m FILE"));
        }
        var backups = health.backups();
        if (backups != null) {
            lines.addAll(List.of("", oneLine(BackupText.status(backups, nowMs))));
        }
        var omitted = health.nodes().stream().filter(node -> !listed(node)).count();
        if (omitted > 0) {
            lines.addAll(List.of("", "Healthy workers not shown: " + omitted + ". To list them, use --all."));
        }
        return lines;
    }

    private String headline(Colors ink) {
        var state = switch (health.health()) {
            case HEALTHY -> ink.good("healthy");
            case UNKNOWN -> ink.attention("health unknown");
            case UNHEALTHY -> ink.bad("unhealthy");
        };
        var version = health.api().version();
        return health.cluster() + ": " + state + (version.isEmpty() ? "" : ", Kubernetes " + version);
    }

    private boolean listed(ClusterHealth.Node node) {
        return all
                || health.nodes().size() <= MOST_NODES
                || node.controlPlane()
                || !node.condition().equals(Condition.HEALTHY);
    }

    private Table nodes() {
        var table = new Table("NODE", "ROLE", "VERSION", "STATUS");
        health.nodes().stream()
                .filter(this::listed)
                .forEach(node -> table.row(
                        node.name(),
                        node.controlPlane() ? "control-plane" : "worker",
                        cell(node.version()),
                        status(node.condition())));
        return table;
    }

    private Table controlPlane() {
        var table = new Table("CONTROL PLANE", "HOST", "VERSION", "STATUS");
        health.controlPlane().stream()
                .sorted(Comparator.comparing(ClusterHealth.StaticPod::name))
                .forEach(pod -> table.row(pod.name(), pod.host(), cell(pod.version()), status(pod.condition())));
        return table;
    }

    private Table etcd() {
        var table = new Table("ETCD MEMBER", "ID", "ROLE", "VERSION", "STATUS");
        health.etcd()
                .forEach(member -> table.row(
                        member.name(),
                        cell(member.id()),
                        cell(member.role()),
                        cell(member.version()),
                        status(member.condition())));
        return table;
    }

    private Table components() {
        var table = new Table("COMPONENT", "AVAILABLE", "STATUS");
        health.components()
                .forEach(each ->
                        table.row(each.name(), each.available() + "/" + each.wanted(), status(each.condition())));
        return table;
    }

    private Table certificates() {
        var table = new Table(all ? "CERTIFICATE" : "FIRST CERTIFICATE TO EXPIRE", "HOST", "EXPIRES", "STATUS");
        var hosts = health.nodes().stream()
                .filter(this::listed)
                .map(ClusterHealth.Node::host)
                .collect(Collectors.toSet());
        var shown = new HashSet<String>();
        var order =
                health.certificates().stream().map(Certificate::host).distinct().toList();
        health.certificates().stream()
                .sorted(Comparator.comparing((Certificate each) -> order.indexOf(each.host()))
                        .thenComparing(each -> each.expiresAtMs() == 0 ? Long.MAX_VALUE : each.expiresAtMs()))
                .forEachOrdered(each -> {
                    var first = shown.add(each.host()) && hosts.contains(each.host());
                    if (all || first || !each.condition().equals(Condition.HEALTHY)) {
                        table.row(each.name(), each.host(), expiry(each), status(each.condition()));
                    }
                });
        return table;
    }

    private String expiry(Certificate certificate) {
        var left = Duration.ofMillis(certificate.expiresAtMs() - nowMs);
        return UtcTime.text(certificate.expiresAtMs()) + (left.isNegative() ? "" : " (" + left.toDays() + " d)");
    }

    private static String status(Condition condition) {
        var word = condition.health().name().toLowerCase(Locale.ROOT);
        return condition.reason().isEmpty() ? word : word + " (" + oneLine(condition.reason()) + ")";
    }

    private static String cell(String value) {
        return value.isEmpty() ? "-" : value;
    }

    private static String oneLine(String text) {
        return text.replaceAll("\\p{Cntrl}+", " ");
    }
}
