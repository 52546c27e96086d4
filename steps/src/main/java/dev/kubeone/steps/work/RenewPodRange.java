package dev.kubeone.steps.work;

import dev.kubeone.model.facts.Foreign;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.planning.ClusterView;
import dev.kubeone.steps.planning.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.HostStep;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.StepContext;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The pod network of a node: addresses, where its Node was deleted, registered once more, and got another range; routes and
 * rules, where a restart of the host's network or a firewall has taken them; flannel's program, which no package owns.
 */
public final class RenewPodRange implements HostStep<RenewPodRange.Inputs>, ScriptStep {
    /**
     * What it must know.
     *
     * @param alone whether the cluster has no other node
     * @param services their network; older histories have none
     */
    public record Inputs(
            String node, boolean alone, @Nullable String services) {}

    @Override
    public String name() {
        return "RenewPodRange";
    }

    @Override
    public Class<Inputs> inputType() {
        return Inputs.class;
    }

    @Override
    public String title() {
        return "renew the node's pod network";
    }

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var found = host.facts().foreign(Foreign.Kind.POD_RANGE).stream()
                .filter(range -> host.member())
                .map(range -> Difference.of("address of the pods' bridge", range.what(), "in " + range.detail()));
        var registers = host.nodeMissing(view)
                        && !host.renamed()
                        && "10-flannel.conflist".equals(host.facts().cluster().networkFile())
                ? Stream.of(Difference.because("the node is registered again, and may get another range"))
                : Stream.<Difference>empty();
        var alone = view.facts().api().nodes().size() < 2;
        var routes = host.facts().foreign(Foreign.Kind.NO_POD_ROUTES).stream()
                .filter(network -> host.member() && !alone)
                .map(network -> Difference.because(
                        network.what() + " has lost the routes between its pods and those of other nodes"));
        var plugin = host.facts().foreign(Foreign.Kind.NO_PLUGIN).stream()
                .filter(program -> host.member() && isFlannels(program))
                .map(program -> Difference.because(program.what() + " is missing, and no pod gets a network"));
        var services = host.facts().foreign(Foreign.Kind.NO_RULES).stream()
                .filter(service -> host.ready())
                .map(service -> Difference.because(
                        "kube-proxy's rules are gone: " + service.what() + " is not reached: " + service.detail()));
        return Stream.of(plugin, found, routes, registers, services)
                .flatMap(each -> each)
                .findFirst()
                .flatMap(why -> Need.of(this, host, why)
                        .inputs(new Inputs(
                                host.nodeName(),
                                alone,
                                view.manifest().clusterNetwork().serviceSubnet()))
                        .policy(300, 4, true)
                        .mayInterrupt()
                        .planned());
    }

    /** What its pod brings along when it starts. */
    public static boolean isFlannels(Foreign missing) {
        return missing.what().matches(".*/(flannel|10-flannel\\.conflist)");
    }

    @Override
    public boolean wanted(ClusterView view, HostView host) {
        return false;
    }

    @Override
    public Script script(String variant) {
        return Script.of(name())
                .with("kubernetes/pod-range.sh", "kubernetes/service-probe.sh", "kubernetes/earlier-node.sh");
    }

    @Override
    public Class<Inputs> environment() {
        return Inputs.class;
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(script(""), inputs);
    }
}
