package dev.kubeone.steps.firewall;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.HostStep;
import dev.kubeone.steps.step.ManagedFiles;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.StepContext;
import java.util.Optional;

/** Updates only the firewall rules of a host, while other hosts join and leave. Otherwise, {@code PrepareOs} maintains them. */
public final class ConfigureFirewall implements HostStep<ConfigureFirewall.Inputs>, ScriptStep {

    /** @param firewallRules see {@link FirewallRules} */
    public record Inputs(String firewallRules) {}

    @Override
    public String title() {
        return "configure the firewall";
    }

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        return ManagedFiles.differing(host, FirewallRules.PATH, FirewallRules.of(view, host))
                .flatMap(any -> planned(view, host, "it does not allow traffic from all of the cluster's hosts"));
    }

    /** Plans the step for a host with a managed firewall, whatever was observed. */
    public Optional<PlannedStep> planned(ClusterView view, HostView host, String reason) {
        var rules = FirewallRules.of(view, host);
        return rules.isEmpty()
                ? Optional.empty()
                : Need.of(this, host, reason).inputs(new Inputs(rules)).planned();
    }

    @Override
    public Script script(String variant) {
        return Script.of(getClass()).with("firewall/firewall.sh");
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(script(""), inputs);
    }
}
