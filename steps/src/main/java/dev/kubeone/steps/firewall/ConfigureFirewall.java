package dev.kubeone.steps.firewall;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.ManagedFiles;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Updates only the firewall rules of a host, while other hosts join and leave. Otherwise, {@code PrepareOs} maintains them. */
@Does("configure the firewall")
@Uses("firewall/firewall.sh")
public final class ConfigureFirewall implements HostScript<ConfigureFirewall.Inputs> {

    /**
     * @param firewallRules see {@link FirewallRules}
     * @param leaving lines of a node's name and one of its rules, which stays if the node's removal was skipped
     */
    public record Inputs(String firewallRules, Optional<String> leaving) {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        return ManagedFiles.differing(host, FirewallRules.PATH, FirewallRules.of(view, host))
                .flatMap(any ->
                        planned(view, host, "it does not allow traffic from all of the cluster's hosts", List.of()));
    }

    /**
     * Plans the step for a host with a managed firewall, whatever was observed.
     *
     * @param removed the hosts that earlier steps remove
     */
    public Optional<PlannedStep> planned(ClusterView view, HostView host, String reason, List<HostView> removed) {
        var leaving = removed.stream()
                .flatMap(node -> FirewallRules.from(node.config()).map(rule -> node.nodeName() + " " + rule))
                .collect(Collectors.joining("\n"));
        var rules = FirewallRules.of(view, host);
        return rules.isEmpty()
                ? Optional.empty()
                : Need.of(this, host, reason)
                        .inputs(new Inputs(rules, Optional.of(leaving).filter(any -> !removed.isEmpty())))
                        .planned();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var kept =
                inputs.leaving().map(rules -> ofExistingNodes(context, rules)).orElse("");
        return context.runJob(script(""), new Inputs(inputs.firewallRules() + kept, Optional.empty()));
    }

    private static String ofExistingNodes(StepContext context, String rules) {
        try (var api = context.api()) {
            var nodes = api.nodes().names();
            return rules.lines()
                    .map(line -> line.split(" ", 2))
                    .filter(line -> nodes.contains(line[0]))
                    .map(line -> line[1] + "\n")
                    .collect(Collectors.joining());
        }
    }
}
