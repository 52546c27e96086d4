package dev.kubeone.steps.kubelet;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.join.CloudTaint;
import dev.kubeone.steps.kubeadm.KubeletSettings;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.HostStep;
import dev.kubeone.steps.step.ManagedFiles;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.StepContext;
import java.util.Optional;
import java.util.stream.Stream;

/** The kubelet's settings of one host, before it becomes a node and whenever the manifest changes them. */
public final class ConfigureKubelet implements HostStep<ConfigureKubelet.Inputs>, ScriptStep {
    private static final String EXTERNAL = "external";

    /**
     * @param cloudProvider flag that the kubelet of a node lacks; kubeadm gives it to those that are none yet
     * @param node that is to wait for a cloud controller manager then, as those do that register with the flag
     */
    public record Inputs(String kubeletSettings, Optional<String> cloudProvider, Optional<String> node) {}

    @Override
    public String title() {
        return "configure the kubelet";
    }

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var settings = KubeletSettings.of(view.manifest(), host.config());
        var lacksFlag = view.manifest().cloudProvider().external()
                && host.member()
                && host.facts().cluster().cloudProvider().isEmpty();
        var differences = Stream.concat(
                        ManagedFiles.differing(host, KubeletSettings.PATH, settings).stream(),
                        lacksFlag
                                ? Stream.of(Difference.of("kubelet --cloud-provider", Difference.ABSENT, EXTERNAL))
                                : Stream.of())
                .toList();
        return differences.isEmpty()
                ? Optional.empty()
                : Need.of(this, host, differences)
                        .inputs(new Inputs(
                                settings,
                                lacksFlag ? Optional.of(EXTERNAL) : Optional.empty(),
                                lacksFlag ? Optional.of(host.nodeName()) : Optional.empty()))
                        .policy(300, 4, false)
                        .mayInterrupt(host.facts().cluster().kubeletConf())
                        .planned();
    }

    @Override
    public Script script(String variant) {
        return Script.of(getClass()).with("kubelet/record.sh");
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        // The taint first: a controller takes it away, and knows only nodes that had it.
        inputs.node().ifPresent(node -> CloudTaint.set(context, node));
        return context.runJob(script(""), inputs);
    }
}
