package dev.kubeone.workflows.trust;

import com.google.protobuf.ByteString;
import dev.kubeone.workflows.contract.Names;
import io.temporal.api.common.v1.Header;
import io.temporal.api.common.v1.Payload;
import io.temporal.api.common.v1.Payloads;
import java.util.List;
import java.util.Optional;

/**
 * Proves who authorized a backup schedule. An administrator signs it. When a successful run replaces its manifest, a
 * worker vouches for the new input under the same signature.
 */
public final class BackupScheduleProofs {

    /** The role does not depend on the input. */
    static final Role ROLE = WorkflowTypes.SCHEDULED_BACKUP.roleOf(null);

    static final String TYPE = "ScheduledBackupWorkflow";

    private static final String VOUCHER = "kubeone-voucher";

    private final Optional<Signatures> signatures;
    private final Vouchers vouchers;

    /** @param signatures empty for a worker that checks none */
    BackupScheduleProofs(Optional<Signatures> signatures, Vouchers vouchers) {
        this.signatures = signatures;
        this.vouchers = vouchers;
    }

    /**
     * Returns the header with which a schedule continues with another input.
     *
     * @throws NotProvenException if the current schedule is not authorized
     */
    public Header countersigned(String cluster, Header header, Payloads current, Payloads next) {
        signatures.ifPresent(known -> principal(cluster, header, current, known.about(Reach.named(List.of(cluster)))));
        return Proof.in(header.getFieldsMap())
                .map(proof -> header.toBuilder()
                        .putFields(VOUCHER, voucher(vouched(cluster, next, proof)))
                        .build())
                .orElse(header);
    }

    /** @throws NotProvenException if no administrator has authorized the schedule */
    String principal(String cluster, Header header, Payloads input, Signatures known) {
        var proof = Proof.in(header.getFieldsMap()).orElseThrow(NotProvenException::unsigned);
        var proven = proof.proven(ROLE, known);
        proven.mustSay("a", proven.statement().request(), Statement.SCHEDULE);
        proven.mustSay("a workflow of type", proven.statement().name(), TYPE);
        proven.mustSay("schedule", proven.statement().workflow(), Names.backupSchedule(cluster));
        var voucher = header.getFieldsMap().get(VOUCHER);
        if (voucher == null) {
            proven.mustSay("input", proven.statement().input(), InputDigest.of(input));
        } else if (!vouchers.accepts(
                vouched(cluster, input, proof), voucher.getData().toStringUtf8())) {
            throw new NotProvenException("the backup schedule was modified, or updated by a worker with another key");
        }
        return proven.principal();
    }

    private Payload voucher(String text) {
        return Payload.newBuilder()
                .putMetadata("encoding", ByteString.copyFromUtf8("binary/plain"))
                .setData(ByteString.copyFromUtf8(vouchers.codes(text).get(0)))
                .build();
    }

    private static String vouched(String cluster, Payloads input, Proof proof) {
        return String.join(
                "\n", Names.backupSchedule(cluster), InputDigest.of(input), proof.statement(), proof.signature());
    }
}
