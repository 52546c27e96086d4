package dev.kubeone.workflows.trust;

import com.google.protobuf.ByteString;
import dev.kubeone.model.messages.ScheduledRequest;
import dev.kubeone.workflows.contract.Names;
import io.temporal.api.common.v1.Header;
import io.temporal.api.common.v1.Payload;
import io.temporal.api.common.v1.Payloads;
import java.util.Map;
import java.util.Optional;

/**
 * Proves who authorized a schedule. Either a user signed the schedule itself, or it carries the signature of a successful
 * run together with a worker's voucher that the schedule has that run's manifest. A run's signature alone authorizes no
 * schedule: its plan may have been declined.
 */
public final class ScheduleProofs {
    private static final String VOUCHER = "kubeone-voucher";

    private final Optional<Signatures> signatures;
    private final Vouchers vouchers;

    /** @param signatures empty for a worker that checks none */
    public ScheduleProofs(Optional<Signatures> signatures, Vouchers vouchers) {
        this.signatures = signatures;
        this.vouchers = vouchers;
    }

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

    /** Returns the proofs of backup schedules, which use the same keys. */
    public BackupScheduleProofs ofBackups() {
        return new BackupScheduleProofs(signatures, vouchers);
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
                .ifPresent(proof -> header.putAllFields(proof.into(Map.of())).putFields(VOUCHER, voucher(next, proof)));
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
        var fields = action.header().getFieldsMap();
        var proof = Proof.in(fields).orElseThrow(NotProvenException::unsigned);
        var role = WorkflowTypes.SCHEDULED_RECONCILE.roleOf(action.request());
        var voucher = fields.get(VOUCHER);
        if (voucher != null) {
            if (!vouchers.accepts(vouched(action, proof), voucher.getData().toStringUtf8())) {
                throw new NotProvenException("the schedule was modified, or updated by a worker with another key; the"
                        + " workers of a namespace need the same worker-key.json");
            }
            return proof.signerWith(role, known);
        }
        var proven = proof.proven(role, known);
        proven.mustSay("a", proven.statement().request(), Statement.SCHEDULE);
        proven.mustSay("a workflow of type", proven.statement().name(), RunTypes.SCHEDULED);
        proven.mustSay("input", proven.statement().input(), InputDigest.of(action.input()));
        proven.mustSay("schedule", proven.statement().workflow(), action.scheduleId());
        return proven.principal();
    }

    private Payload voucher(Action action, Proof proof) {
        return Payload.newBuilder()
                .putMetadata("encoding", ByteString.copyFromUtf8("binary/plain"))
                .setData(ByteString.copyFromUtf8(
                        vouchers.codes(vouched(action, proof)).get(0)))
                .build();
    }

    private static String vouched(Action action, Proof proof) {
        return String.join(
                "\n", action.scheduleId(), InputDigest.of(action.input()), proof.statement(), proof.signature());
    }
}
