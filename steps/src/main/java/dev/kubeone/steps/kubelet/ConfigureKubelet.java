package dev.kubeone.steps.kubelet;

import dev.kubeone.model.manifest.KubeletField;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.adoption.AdoptionCheck;
import dev.kubeone.steps.join.CloudTaint;
import dev.kubeone.steps.kubeadm.KubeletSettings;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.ManagedFiles;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Writes the per-host kubelet settings before the host becomes a node and whenever they change in the manifest. */
@Does("configure the kubelet")
@Uses({"kubelet/record.sh", "kubelet/restart.sh", "kubelet/checkpoints.sh", "files/undo.sh"})
public final class ConfigureKubelet implements HostScript<ConfigureKubelet.Inputs> {
    private static final String EXTERNAL = "external";

    /**
     * @param cloudProvider the flag value to add to the kubelet of an existing node; kubeadm sets it on new nodes
     * @param node the node to taint until a cloud controller manager initializes it, as if it had registered with the
     *     flag
     * @param requestCertificate present if the kubelet of an adopted node signs its own serving certificate
     * @param resetManagers present if the checkpoints of the CPU and memory managers become invalid
     * @param dns the name servers of pods; absent from plans of earlier releases
     * @param ownEviction present if the manifest has cluster-wide thresholds
     */
    public record Inputs(
            String kubeletSettings,
            Optional<String> cloudProvider,
            Optional<String> node,
            Optional<Boolean> requestCertificate,
            Optional<Boolean> resetManagers,
            Optional<List<String>> dns,
            Optional<Boolean> ownEviction) {}

    /** The script also gets the file of defaults and the flags to remove, which would make plans larger. */
    public record Environment(Inputs inputs, Optional<String> kubeletDefaults, String oldFlags) {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var settings = KubeletSettings.of(view.manifest(), host.config());
        var dns = KubeletSettings.dns(view.manifest());
        var ownEviction = !view.manifest().kubeletConfig().evictionHard().isEmpty();
        var lacksFlag = lacksCloudFlag(view, host);
        var selfSigned = AdoptionCheck.ADOPTION.of(host).selfSignedKubelet();
        var differences = new ArrayList<Difference>();
        ManagedFiles.differing(host, KubeletSettings.PATH, settings).ifPresent(differences::add);
        if (differences.isEmpty()) {
            ManagedFiles.differing(host, KubeletSettings.DEFAULTS_PATH, KubeletSettings.defaults(dns, ownEviction))
                    .ifPresent(differences::add);
        }
        if (lacksFlag) {
            differences.add(Difference.of("kubelet --cloud-provider", Difference.ABSENT, EXTERNAL));
        }
        if (selfSigned) {
            differences.add(Difference.of("kubelet serverTLSBootstrap", "false", "true"));
        }
        return differences.isEmpty()
                ? Optional.empty()
                : Need.of(this, host, differences)
                        .inputs(new Inputs(
                                settings,
                                lacksFlag ? Optional.of(EXTERNAL) : Optional.empty(),
                                lacksFlag ? Optional.of(host.nodeName()) : Optional.empty(),
                                selfSigned ? Optional.of(true) : Optional.empty(),
                                drainReason(view, host).map(reason -> true),
                                Optional.of(dns),
                                Optional.of(true).filter(any -> ownEviction)))
                        .timeoutSeconds(420)
                        .mayInterrupt(host.facts().cluster().kubeletConf())
                        .planned();
    }

    /** Whether the step adds the flag, and taints the node until a cloud controller manager runs. */
    public static boolean lacksCloudFlag(ClusterView view, HostView host) {
        return view.manifest().cloudProvider().external()
                && host.member()
                && host.facts().cluster().cloudProvider().isEmpty();
    }

    @Override
    public Optional<String> drainReason(ClusterView view, HostView host) {
        return host.member()
                        && ResourceManagers.change(
                                KubeletCheck.KUBELET.of(host), KubeletSettings.of(view.manifest(), host.config()))
                ? Optional.of("the kubelet's CPU or memory manager changes")
                : Optional.empty();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        // Set the taint first. The controller initializes only tainted nodes, and then removes the taint.
        inputs.node().ifPresent(node -> CloudTaint.set(context, node));
        var defaults = inputs.dns()
                .map(dns -> KubeletSettings.defaults(dns, inputs.ownEviction().isPresent()));
        return context.runJob(script(""), new Environment(inputs, defaults, String.join("|", KubeletField.oldFlags())));
    }

    @Override
    public Class<? extends Record> environment() {
        return Environment.class;
    }
}
