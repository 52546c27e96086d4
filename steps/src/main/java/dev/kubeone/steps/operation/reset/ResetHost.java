package dev.kubeone.steps.operation.reset;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.Ledger;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Removes all cluster state from a host, and finally the ledger.
 *
 * <p>The step is idempotent. If the ledger is already gone, the script runs again, finds nothing, and the new ledger is
 * removed too.
 */
@Does("reset the host")
public final class ResetHost implements HostScript<ResetHost.Inputs> {
    private static final Command HELLO = new Command("hello", "exit 0", Map.of(), Duration.ofSeconds(10));
    private static final Duration JOB_ENDS = Duration.ofSeconds(30);

    /**
     * @param etcdMember "remove" or "leave"
     * @param apiGoesOn whether other control plane nodes continue to serve the cluster
     * @param binaries "remove" or "keep"
     * @param silent whether the host was unreachable during planning
     * @param apiEndpoint HOST:PORT, which must respond without this host if the API goes on
     */
    public record Inputs(
            String cluster,
            String etcdMember,
            boolean apiGoesOn,
            boolean nodeKnown,
            String podSubnets,
            String binaries,
            boolean silent,
            Optional<String> apiEndpoint) {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        return needed(view, host, false);
    }

    /** @param leavesEtcd whether to remove the host's etcd member first */
    public Optional<PlannedStep> needed(ClusterView view, HostView host, boolean leavesEtcd) {
        return planned(view, host, leavesEtcd, false);
    }

    /** Plans the step for a host that is removed from a running cluster. */
    public Optional<PlannedStep> leaving(ClusterView view, HostView host, boolean leavesEtcd) {
        return planned(view, host, leavesEtcd, host.controlPlane());
    }

    private Optional<PlannedStep> planned(ClusterView view, HostView host, boolean leavesEtcd, boolean apiGoesOn) {
        var traces = Leftovers.of(view, host);
        return traces.isEmpty()
                ? Optional.empty()
                : Need.of(this, host, traces)
                        .inputs(new Inputs(
                                view.manifest().name(),
                                leavesEtcd ? "remove" : "leave",
                                apiGoesOn,
                                host.node() != null,
                                podSubnets(view),
                                view.options(RunKind.ResetOptions.class).removeBinaries() ? "remove" : "keep",
                                !host.facts().reachable(),
                                Optional.of(view.manifest().controlPlaneEndpoint())
                                        .filter(any -> apiGoesOn)))
                        .timeoutSeconds(900)
                        .attempts(3)
                        .skippable()
                        .mayInterrupt()
                        .planned();
    }

    @Override
    public Script script(String variant) {
        return Script.onAnyFamily(getClass())
                .with(
                        "etcd/etcd.sh",
                        "etcd/leadership.sh",
                        "etcd/remove-member.sh",
                        "firewall/firewall.sh",
                        "kubelet/static-pods.sh",
                        "join/earlier-node.sh",
                        "balancer/built-in.sh",
                        "watchdog/unit.sh",
                        "upkeep/timer.sh",
                        "operation/reset/functions.sh",
                        "operation/reset/leave.sh")
                .then(Script.file("operation/reset/network.sh"))
                .then(Script.file("operation/reset/files.sh"));
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        if (inputs.silent()) {
            requireAnswer(context);
        }
        var result = context.runJob(script(""), inputs);
        context.progress().await("the last job on the host to finish", JOB_ENDS, () -> ledgerStays(context));
        return result;
    }

    /** A host that was unreachable during planning is tried once. If it is still unreachable, the run skips it. */
    private void requireAnswer(StepContext context) {
        try {
            context.session().run(HELLO);
        } catch (HostException e) {
            throw FailureKind.DONE_IN_PART.error(
                    title(),
                    e.host(),
                    "the host is still unreachable and was skipped: " + e.getMessage(),
                    "the host was not reset; run kubeone-client start-reset again when it is reachable",
                    e);
        }
    }

    private static String podSubnets(ClusterView view) {
        var network = view.manifest().clusterNetwork();
        return (network.podSubnet() + " " + network.podSubnetIPv6()).strip();
    }

    private static Optional<String> ledgerStays(StepContext context) {
        var result = context.session().run(Ledger.removal());
        return result.succeeded()
                ? Optional.empty()
                : Optional.of(result.stderr().strip().replace("\n", "; "));
    }
}
