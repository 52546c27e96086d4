package dev.kubeone.steps.sequence;

import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.Finding;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports a host that is down as one finding, which lists its effects on the cluster. */
final class FindingCauses {
    /** The suffix after the host name in the ID of a finding for an unreachable host. */
    static final String SILENT = "silent";

    private static final String WORKLOAD = PlannedStep.CLUSTER + "/workload/";

    private static final String API = PlannedStep.CLUSTER + "/api/";

    private FindingCauses() {}

    /** The effects of a quarantined host are dropped, because a warning names it. */
    static List<Finding> grouped(ClusterView view, List<Finding> findings) {
        var all = new ArrayList<>(findings);
        for (var host : view.manifest().hosts()) {
            var facts = view.facts().host(host.displayName());
            var silent = facts.filter(seen -> !seen.reachable()).isPresent();
            var ids = List.of(host.displayName() + "/" + SILENT, host.displayName() + "/" + Finding.NOT_READY);
            var own = all.stream().filter(finding -> ids.contains(finding.id())).toList();
            if (own.isEmpty() && !silent) {
                continue;
            }
            var onNode = Pattern.compile("\\bon " + Pattern.quote(nodeName(view, host)) + "(?![\\w.-])");
            var direct = Stream.concat(
                            own.stream().skip(1),
                            all.stream()
                                    .filter(finding -> finding.kind() == DriftKind.system
                                            && (silent || finding.id().startsWith(WORKLOAD))
                                            && onNode.matcher(finding.what()).find()))
                    .toList();
            var effects = Stream.concat(direct.stream(), all.stream().filter(finding -> isServedBy(finding, direct)))
                    .toList();
            own.stream().findFirst().ifPresent(cause -> all.set(all.indexOf(cause), with(cause, effects)));
            all.removeAll(effects);
        }
        return all;
    }

    /** Whether this is an APIService that lacks the endpoints of a Service which is named after one of the workloads. */
    private static boolean isServedBy(Finding api, List<Finding> effects) {
        return api.id().startsWith(API)
                && effects.stream()
                        .filter(effect -> effect.id().startsWith(WORKLOAD))
                        .anyMatch(workload -> api.what().contains("service/" + name(workload) + " "));
    }

    private static String name(Finding effect) {
        return effect.id().startsWith(WORKLOAD) || effect.id().startsWith(API)
                ? effect.id().replaceFirst(".*/", "")
                : "its pods";
    }

    private static Finding with(Finding cause, List<Finding> effects) {
        if (effects.isEmpty()) {
            return cause;
        }
        var names = effects.stream()
                .map(effect -> effect.host().equals(cause.host()) ? "its node" : name(effect))
                .distinct()
                .collect(Collectors.joining(", "));
        var differences = Stream.concat(Stream.of(cause), effects.stream())
                .flatMap(each -> each.differences().stream())
                .toList();
        return new Finding(
                cause.id(),
                cause.kind(),
                cause.host(),
                cause.what().replaceFirst("\\.$", "") + "; not ready as a result: " + names,
                cause.next(),
                cause.sinceMs(),
                differences);
    }

    /** An unreachable host cannot report its name. */
    private static String nodeName(ClusterView view, HostConfig host) {
        return view.facts().api().nodes().stream()
                .filter(node -> node.addresses().contains(host.privateAddress()))
                .map(NodeFacts::name)
                .findFirst()
                .orElse(host.displayName());
    }
}
