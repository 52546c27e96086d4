package dev.kubeone.workflows.trust;

import com.google.protobuf.ByteString;
import dev.kubeone.model.messages.ScheduledRequest;
import dev.kubeone.workflows.contract.Names;
import io.temporal.api.common.v1.Header;
import io.temporal.api.common.v1.Payload;
import io.temporal.api.common.v1.Payloads;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Proves who authorized a schedule. Either a user signed the schedule itself, or it carries the signature of a successful
 * run together with a worker's voucher that the schedule has that run's manifest. A run's signature alone authorizes no
 * schedule: its plan may have been declined.
 *
 * <p>A backup schedule always keeps its administrator's signature. When a successful run replaces its manifest, a worker
 * vouches for the new input under that signature.
 *
 * @param signatures empty for a worker that checks none
 */
public record ScheduleProofs(Optional<Signatures> signatures, Vouchers vouchers) {
    static final String BACKUP_TYPE = "ScheduledBackupWorkflow";

    /** The role does not depend on the input. */
    static final Role BACKUP_ROLE = WorkflowTypes.SCHEDULED_BACKUP.roleOf(null);

    private static final String VOUCHER = "kubeone-voucher";

    /**
     * The header and input with which a schedule starts its firings.
     *
     * @param request the decoded input
     */
    public record Action(Header header, Payloads input, ScheduledRequest request) {
        String scheduleId() {
            return Names.schedule(request.run().manifest().name());
        }
    }

    /** Who claims to have signed a request, as {@code user@machine}; empty if it is unsigned. Verifies nothing. */
    public static Optional<String> claimedSigner(Header header) {
        return Proof.in(header.getFieldsMap())
                .map(proof -> Proof.read(proof.statement(), Statement.class).who());
    }

    /**
     * The header with which a schedule continues under the signature of a successful run.
     *
     * @param current the schedule as it is; what it fixes is carried over, so it must be authorized itself
     * @param next the schedule with the run's manifest; its header is ignored
     * @param run a start that has passed the {@link RequestCheck}
     * @throws NotProvenException if the current schedule is not authorized, or the run's signer lacks the role for it
     */
    public Header countersigned(Action current, Action next, RunStart run) {
        signatures.ifPresent(known -> requireAuthorized(current, known));
        var header = Header.newBuilder();
        Proof.in(run.event().getHeader().getFieldsMap())
                .ifPresent(proof -> header.putAllFields(proof.into(Map.of()))
                        .putFields(VOUCHER, voucher(next.scheduleId(), next.input(), proof)));
        signatures.ifPresent(known -> principal(new Action(header.build(), next.input(), next.request()), known));
        return header.build();
    }

    private void requireAuthorized(Action current, Signatures known) {
        try {
            principal(current, known);
        } catch (NotProvenException refused) {
            throw new NotProvenException(
                    "the schedule itself has no valid signature (" + refused.getMessage() + ")", refused);
        }
    }

    /** @throws NotProvenException if no user with the role for this schedule has authorized it */
    String principal(Action action, Signatures signers) {
        var known = signers.about(Reach.of(action.request()));
        var proof = Proof.in(action.header().getFieldsMap()).orElseThrow(NotProvenException::unsigned);
        var role = WorkflowTypes.SCHEDULED_RECONCILE.roleOf(action.request());
        return isVouchedFor("schedule", action.scheduleId(), action.header(), action.input(), proof)
                ? proof.signerWith(role, known)
                : signerOf(
                        action.input(),
                        signedSchedule(action.scheduleId(), RunTypes.SCHEDULED, proof.proven(role, known)));
    }

    /**
     * Returns the header with which a backup schedule continues with another input.
     *
     * @throws NotProvenException if the current schedule is not authorized
     */
    public Header countersignedBackup(String cluster, Header header, Payloads current, Payloads next) {
        signatures.ifPresent(
                known -> backupPrincipal(cluster, header, current, known.about(Reach.named(List.of(cluster)))));
        return Proof.in(header.getFieldsMap())
                .map(proof -> header.toBuilder()
                        .putFields(VOUCHER, voucher(Names.backupSchedule(cluster), next, proof))
                        .build())
                .orElse(header);
    }

    /** @throws NotProvenException if no administrator has authorized the backup schedule */
    String backupPrincipal(String cluster, Header header, Payloads input, Signatures known) {
        var id = Names.backupSchedule(cluster);
        var proof = Proof.in(header.getFieldsMap()).orElseThrow(NotProvenException::unsigned);
        var proven = signedSchedule(id, BACKUP_TYPE, proof.proven(BACKUP_ROLE, known));
        return isVouchedFor("backup schedule", id, header, input, proof) ? proven.principal() : signerOf(input, proven);
    }

    private static Proof.Proven signedSchedule(String id, String type, Proof.Proven proven) {
        proven.mustSay("a", proven.statement().request(), Statement.SCHEDULE);
        proven.mustSay("a workflow of type", proven.statement().name(), type);
        proven.mustSay("schedule", proven.statement().workflow(), id);
        return proven;
    }

    private static String signerOf(Payloads input, Proof.Proven proven) {
        proven.mustSay("input", proven.statement().input(), InputDigest.of(input));
        return proven.principal();
    }

    /** @throws NotProvenException if there is a voucher, but it is invalid */
    private boolean isVouchedFor(String noun, String id, Header header, Payloads input, Proof proof) {
        var voucher = header.getFieldsMap().get(VOUCHER);
        if (voucher != null
                && !vouchers.accepts(
                        vouched(id, input, proof), voucher.getData().toStringUtf8())) {
            throw new NotProvenException("the " + noun + " was modified, or updated by a worker with another key; the"
                    + " workers of a namespace need the same worker-key.json");
        }
        return voucher != null;
    }

    private Payload voucher(String id, Payloads input, Proof proof) {
        return Payload.newBuilder()
                .putMetadata("encoding", ByteString.copyFromUtf8("binary/plain"))
                .setData(ByteString.copyFromUtf8(
                        vouchers.codes(vouched(id, input, proof)).get(0)))
                .build();
    }

    private static String vouched(String id, Payloads input, Proof proof) {
        return String.join("\n", id, InputDigest.of(input), proof.statement(), proof.signature());
    }
}
