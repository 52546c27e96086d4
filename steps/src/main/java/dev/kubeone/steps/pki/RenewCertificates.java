package dev.kubeone.steps.pki;

import dev.kubeone.model.facts.ComponentFacts;
import dev.kubeone.model.manifest.ApiEndpoint;
import dev.kubeone.model.network.IpAddress;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.kubeadm.KubeadmConfig;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.NodeVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Renews the certificates of a running control plane before they expire, and adds missing API endpoint names. {@link
 * RenewExpiredCertificates} repairs a control plane without valid certificates.
 */
@Does("renew control plane certificates")
@Uses({"controlplane/api-server.sh", "kubelet/respawn.sh", "pki/bundle.sh", "pki/user-pods.sh", "pki/renew.sh"})
public final class RenewCertificates implements HostScript<RenewCertificates.Inputs> {
    private static final long SOON_SECONDS = Duration.ofDays(30).toSeconds();

    /** Longer than any certificate is valid. */
    private static final long ALL_SECONDS = Duration.ofDays(60 * 365).toSeconds();

    /** Short-lived certificates are renewed when 1/PART of their lifetime remains. */
    private static final int PART = 3;

    public record Inputs(String kubeadmConfig, long soonSeconds, String names) {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        return needed(view, host, List.of());
    }

    /** Plans a renewal, whenever the certificates expire. */
    public Optional<PlannedStep> requested(ClusterView view, HostView host) {
        var left = host.facts().components().certificatesHoldSeconds();
        return planned(view, host, List.of(Difference.because("requested; " + ending(left))), ALL_SECONDS, List.of());
    }

    /** @param kept names of previous endpoints, for which a new certificate stays valid */
    public Optional<PlannedStep> needed(ClusterView view, HostView host, List<String> kept) {
        var components = host.facts().components();
        if (!host.controlPlane()
                || !host.member()
                || components.version("kube-apiserver").isEmpty()) {
            return Optional.empty();
        }
        var names = names(view.manifest().apiEndpoint());
        var differences = new ArrayList<Difference>();
        // A pending upgrade renews them anyway, with their current names.
        if (soon(components)
                && components.certificatesHoldSeconds() > 0
                && !NodeVersion.controlPlaneDiffers(view, host)) {
            differences.add(Difference.because(ending(components.certificatesHoldSeconds())));
        }
        var missing = names.stream()
                .filter(name -> components.apiServerNames().stream().noneMatch(held -> same(name, held)))
                .toList();
        if (!missing.isEmpty() && !components.apiServerNames().isEmpty()) {
            differences.add(
                    Difference.because("the API server certificate is not valid for " + String.join(", ", missing)));
        }
        return differences.isEmpty()
                ? Optional.empty()
                : planned(view, host, differences, soonSeconds(components), kept);
    }

    private Optional<PlannedStep> planned(
            ClusterView view, HostView host, List<Difference> differences, long soonSeconds, List<String> kept) {
        return Need.of(this, host, differences)
                .inputs(new Inputs(
                        new KubeadmConfig(view, kept).certificates(host),
                        soonSeconds,
                        String.join(" ", names(view.manifest().apiEndpoint()))))
                .timeoutSeconds(900)
                .attempts(3)
                .mayInterrupt()
                .planned();
    }

    private static List<String> names(ApiEndpoint endpoint) {
        return Stream.concat(Stream.of(endpoint.host(), endpoint.virtualIP()), endpoint.alternativeNames().stream())
                .filter(name -> !name.isEmpty())
                .map(name -> name.toLowerCase(Locale.ROOT))
                .distinct()
                .toList();
    }

    /** An IP address can have several text forms. */
    private static boolean same(String wanted, String held) {
        var address = IpAddress.parse(wanted);
        return address.isPresent() ? address.equals(IpAddress.parse(held)) : wanted.equalsIgnoreCase(held);
    }

    private static boolean soon(ComponentFacts components) {
        return components.certificatesHoldSeconds() < soonSeconds(components);
    }

    private static long soonSeconds(ComponentFacts components) {
        var life = components.certificatesLifeSeconds();
        return life == 0 ? SOON_SECONDS : Math.min(SOON_SECONDS, life / PART);
    }

    private static String ending(long seconds) {
        var left = Duration.ofSeconds(seconds);
        return "certificates expire in " + (left.toDays() > 1 ? left.toDays() + " days" : left.toHours() + " hours");
    }
}
