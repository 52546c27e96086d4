package dev.kubeone.steps.pki;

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

/** Adds the CA certificates from the manifest to each host's system trust store. */
public final class TrustCertificates implements HostStep<TrustCertificates.Inputs>, ScriptStep {
    public record Inputs(String family, String caBundle) {}

    @Override
    public String title() {
        return "trust the CA bundle";
    }

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var certificates = TrustedCertificates.of(view.manifest(), view.files());
        var reason = certificates.none()
                ? ManagedFiles.differing(host, TrustedCertificates.PATH, "")
                : ManagedFiles.withDigest(host, TrustedCertificates.PATH, certificates.digest());
        return reason.flatMap(differs -> Need.of(this, host, differs)
                .inputs(new Inputs(host.family().name(), certificates.content()))
                .timeoutSeconds(180)
                .mayInterrupt(host.facts().cluster().kubeletConf())
                .planned());
    }

    @Override
    public Script script(String variant) {
        return Script.of(getClass(), variant);
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(script(inputs.family()), inputs);
    }
}
