package dev.kubeone.steps.pki;

import dev.kubeone.model.pki.Credential;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The rotation that the control planes have recorded. Joining control planes inherit the record. */
public record OpenRotation(Credential credential, RotationState state) {

    /** A state is true for the whole cluster before any host records it, so the latest one counts. */
    public static Optional<OpenRotation> of(ClusterView view) {
        return view.controlPlanes().stream()
                .flatMap(host -> of(host).stream())
                .max(Comparator.comparing(OpenRotation::state));
    }

    public static Optional<OpenRotation> of(HostView host) {
        return PkiCheck.PKI
                .of(host)
                .rotation()
                .filter(any -> host.member())
                .flatMap(found -> Credential.of(found.credential())
                        .flatMap(credential ->
                                RotationState.of(found.state()).map(state -> new OpenRotation(credential, state))));
    }

    static List<HostView> recordedOn(ClusterView view) {
        return view.controlPlanes().stream()
                .filter(host -> of(host).isPresent())
                .toList();
    }

    public String sentence() {
        return "the rotation of the " + credential.title() + " " + state.text();
    }

    public String next() {
        var command = "kubeone-client rotate " + credential.word() + " -m FILE";
        if (state.rollsBack()) {
            return "finish the rollback: " + command + " --rollback";
        }
        var phase = switch (state) {
            case TRUSTING -> "trust";
            case TRUSTED, SWITCHING -> "switch";
            default -> "drop";
        };
        return "continue it: " + command + " --to " + phase
                + (state == RotationState.DROPPING ? "" : "; to undo it, pass --rollback instead of --to");
    }
}
