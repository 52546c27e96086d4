package dev.kubeone.steps.workloads;

import dev.kubeone.model.manifest.UpgradeGates;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.kubernetes.ServiceUrl;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.step.StepContext;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** A gate that waits until a URL from the manifest returns the expected status several times in a row. */
@Does(value = "check over HTTP", gate = true)
public final class CheckHttp implements Step<CheckHttp.Inputs> {
    /**
     * @param expect the expected status code
     * @param domain the cluster's Service domain
     * @param passes the required number of consecutive successes
     */
    public record Inputs(
            String name, String url, int expect, String domain, int passes, long intervalSeconds, long limitSeconds) {}

    /** @param at the position in the plan as one word, such as "batch" */
    public Stream<PlannedStep> planned(ClusterView view, String at) {
        var gates = view.manifest().upgrade().gates();
        return gates.http().stream().flatMap(check -> planned(view, gates, check, at).stream());
    }

    private Optional<PlannedStep> planned(ClusterView view, UpgradeGates gates, UpgradeGates.Http check, String at) {
        return Need.of(this, "required by the manifest")
                .title("check that " + check.name() + " responds")
                .inputs(new Inputs(
                        check.name(),
                        check.url(),
                        check.expectStatus(),
                        view.manifest().clusterNetwork().serviceDomainName(),
                        gates.passes(),
                        gates.intervalSeconds(),
                        gates.timeoutSeconds()))
                .timeoutSeconds(gates.timeoutSeconds() + 60)
                .attempts(1)
                .skippable()
                .after(check.name() + "/" + at)
                .planned();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var rest = Duration.ofSeconds(inputs.intervalSeconds());
        var row =
                new ConsecutivePasses(inputs.passes(), rest, context.progress().time());
        new Gate(inputs.name(), inputs.limitSeconds())
                .await(
                        context,
                        "check the service at " + inputs.url(),
                        () -> row.check(() -> obstacle(context, inputs)));
        return new StepResult(
                false, inputs.url() + " returned " + inputs.expect() + ", " + inputs.passes() + " times in a row", 0);
    }

    private static Optional<String> obstacle(StepContext context, Inputs inputs) {
        var url = URI.create(inputs.url());
        try {
            var status = context.web().status(url, ServiceUrl.of(url, inputs.domain()), context::api);
            return status == inputs.expect()
                    ? Optional.empty()
                    : Optional.of(url + " returned " + status + ", expected " + inputs.expect());
        } catch (IOException e) {
            return Optional.of(url + " does not respond (" + e.getMessage() + ")");
        }
    }
}
