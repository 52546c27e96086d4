package dev.kubeone.steps.endpoint;

import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;

/** Warns that the run changes the API endpoint, which also happens if {@code apiEndpoint} is omitted by mistake. */
public record EndpointChanges(boolean due) implements Guard {
    @Override
    public List<String> warnings(ClusterView view) {
        if (!due) {
            return List.of();
        }
        var host = view.manifest().apiEndpoint().host();
        var single = view.controlPlanes().size() > 1
                && view.controlPlanes().stream()
                        .anyMatch(each -> List.of(
                                        each.config().publicAddress(),
                                        each.config().privateAddress())
                                .contains(host));
        return List.of("the API endpoint changes from " + String.join(" and ", PreviousEndpoints.of(view)) + " to "
                + view.manifest().controlPlaneEndpoint()
                + (single
                        ? "; this is the address of one control plane, so the API will no longer survive its loss"
                        : ""));
    }
}
