package dev.kubeone.steps.pki;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.ManagedFiles;
import dev.kubeone.steps.step.Need;
import java.util.Optional;

/** Adds the CA certificates from the manifest to each host's system trust store. */
@Does("trust the CA bundle")
public final class TrustCertificates implements HostScript<TrustCertificates.Inputs> {
    public record Inputs(String family, String caBundle) implements OfFamily {}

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
}
