package dev.kubeone.activities.kubernetes.pods;

import dev.kubeone.activities.kubernetes.api.ApiCalls;
import dev.kubeone.steps.kubernetes.pods.PolicyProbe;
import dev.kubeone.steps.kubernetes.pods.ProbeSet;
import dev.kubeone.steps.kubernetes.pods.Probes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Manages the probe pods from which cluster checks are run. */
public record Fabric8Probes(ApiCalls api) implements Probes {
    private static final Duration GRACE = Duration.ofSeconds(30);

    @Override
    public String start(String node, String image) {
        return api.call("start a pod on " + node, client -> new ProbePods(client).start(node, image));
    }

    @Override
    public Optional<String> whyNotRunning(String node) {
        return api.call("check the pod on " + node, client -> new ProbePods(client).whyNotRunning(node));
    }

    @Override
    public void delete(String node) {
        api.run("delete the pod on " + node, client -> new ProbePods(client).delete(node));
    }

    @Override
    public PolicyProbe startForPolicy(String node, String image) {
        var name = newName();
        return new Fabric8PolicyProbe(
                api,
                name,
                api.call("start a pod on " + node, client -> new ProbeObjects(client, name).startOne(node, image)));
    }

    private static String newName() {
        return NAME + UUID.randomUUID().toString().substring(0, 8);
    }

    @Override
    public ProbeSet startOn(List<String> nodes, String image) {
        var name = newName();
        Runnable remove = () -> api.run("delete the probe pods", client -> new ProbeObjects(client, name).delete());
        return api.callThatWaits(
                "start a pod on each node",
                ProbeObjects.WATCH_RECOVERY,
                client -> new ProbeObjects(client, name).start(nodes, image, GRACE, remove));
    }
}
