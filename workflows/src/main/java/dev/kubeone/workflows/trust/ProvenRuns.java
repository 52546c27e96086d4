package dev.kubeone.workflows.trust;

import dev.kubeone.model.backup.ScheduledBackup;
import dev.kubeone.model.fleet.FleetRequest;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.messages.ScheduledRequest;
import dev.kubeone.workflows.contract.Names;
import io.temporal.client.WorkflowClient;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies who started a run, using the header and exact input bytes of its first history event. Claims made by the
 * workflow itself are not trusted.
 */
final class ProvenRuns {
    private static final Logger LOG = LoggerFactory.getLogger(ProvenRuns.class);
    private static final int REMEMBERED = 10_000;
    private static final String RECONCILE = "ReconcileWorkflow";
    private static final String PATCH = "PatchWorkflow";
    private static final String NOTICE = "NoticeWorkflow";

    /** The maximum combined clock skew and request latency between client and server. */
    static final Duration FRESH = Duration.ofMinutes(5);

    private final WorkflowClient client;
    private final Signatures signatures;
    private final Nonces nonces;
    private final Vouchers vouchers;
    private final ScheduleProofs schedules;
    private final LateSignatures late;
    private final Map<String, Verdict> verdicts = Recent.atMost(REMEMBERED);
    private final Map<String, Object> locks = Recent.atMost(REMEMBERED);

    /** Few, because each has all its manifests. */
    private final Map<String, ProvenRollout> rollouts = Recent.atMost(8);

    private final String site;

    private record Verdict(String principal, @Nullable NotProvenException refusal) {}

    private record ProvenRollout(String principal, RolloutProof proof) {}

    ProvenRuns(WorkflowClient client, Signatures signatures, Nonces nonces, Vouchers vouchers, String site) {
        this.site = site;
        this.vouchers = vouchers;
        this.client = client;
        this.signatures = signatures;
        this.nonces = nonces;
        this.schedules = new ScheduleProofs(Optional.of(signatures), vouchers);
        this.late = new LateSignatures(client);
    }

    /**
     * Returns the principal that started a run.
     *
     * @throws NotProvenException if no authorized key signed the run; logged once per run
     */
    String principal(String workflow, String run) {
        var verdict = once(verdicts, run, () -> examine(workflow, run));
        var refusal = verdict.refusal();
        if (refusal == null) {
            return verdict.principal();
        }
        var principal = late.principal(workflow, run, signatures)
                .orElseThrow(() -> new NotProvenException(refusal.getMessage(), refusal));
        verdicts.put(run, new Verdict(principal, null));
        return principal;
    }

    /** Like {@link #principal} for a rollout, whose signer must still be authorized. */
    String principalOfRollout(String workflow, String run) {
        return rollout(workflow, run).principal();
    }

    private ProvenRollout rollout(String workflow, String run) {
        var rollout = verifiedRollout(workflow, run);
        rollout.proof().requireAuthorized(site, signatures);
        return rollout;
    }

    private ProvenRollout verifiedRollout(String workflow, String run) {
        return once(rollouts, run, () -> {
            var start = original(workflow, run);
            var request = start.input(FleetRequest.class);
            RolloutProof.requireValid(request, workflow, start);
            var principal = signed(
                    workflow, run, start, WorkflowTypes.FLEET.roleOf(request), RolloutProof.reach(request, site));
            return new ProvenRollout(principal, new RolloutProof(request, proof(start)));
        });
    }

    /** Returns a voucher that proves to workers who started the run, including after continue-as-new. */
    String voucher(String workflow, String firstRun, String principal) {
        return vouchers.codes(vouched(workflow, firstRun, principal)).get(0);
    }

    private static String vouched(String workflow, String firstRun, String principal) {
        return String.join("\n", workflow, firstRun, principal);
    }

    private Verdict examine(String workflow, String run) {
        try {
            return new Verdict(proven(workflow, run), null);
        } catch (NotProvenException refusal) {
            LOG.warn("refused: workflow {}, run {}: {}", workflow, run, refusal.getMessage());
            return new Verdict("", refusal);
        }
    }

    /** Up to 50 activities of a run ask together, and an examination decodes the run's input, which can contain a whole plan. */
    private <T> T once(Map<String, T> known, String run, Supplier<T> examination) {
        synchronized (locks.computeIfAbsent(run, any -> new Object())) {
            var result = known.get(run);
            if (result == null) {
                result = examination.get();
                known.put(run, result);
            }
            return result;
        }
    }

    private RunStart original(String workflow, String run) {
        var start = RunStart.read(client, workflow, run);
        var original = start.event().getOriginalExecutionRunId();
        if (!original.equals(run)) {
            throw new NotProvenException(
                    "the run was created by a reset of run " + original + "; start a new run with kubeone-client");
        }
        return start;
    }

    private String proven(String workflow, String run) {
        var start = original(workflow, run);
        if (start.continued()) {
            return ofBeginning(workflow, start);
        }
        if (start.event().hasParentWorkflowExecution()) {
            return ofParent(workflow, start);
        }
        if (start.type().equals(ScheduleProofs.BACKUP_TYPE)) {
            var backup = start.input(ScheduledBackup.class);
            return schedules.backupPrincipal(
                    backup.manifest().name(),
                    start.event().getHeader(),
                    start.event().getInput(),
                    signatures.about(reach(workflow, start, backup)));
        }
        return start.type().equals(RunTypes.SCHEDULED) ? ofSchedule(workflow, start) : signed(workflow, run, start);
    }

    /** A continued run carries its requester, because the server may have deleted the earlier history. */
    private String ofBeginning(String workflow, RunStart start) {
        var carried = RunTypes.TYPES.contains(start.type())
                ? start.input(RunRequest.class).carried()
                : null;
        if (carried == null) {
            throw new NotProvenException("the continued run has no state from its previous history");
        }
        var worker = carried.worker();
        var text = vouched(workflow, start.event().getFirstExecutionRunId(), worker.askedBy());
        if (!vouchers.accepts(text, worker.voucher())) {
            throw new NotProvenException(
                    "the run's requester was not verified by a worker with the same key; all workers in a"
                            + " namespace need the same worker-key.json");
        }
        return worker.askedBy();
    }

    /** Notifications, and the runs of schedules and rollouts, inherit the proof of their parent workflow. */
    private String ofParent(String workflow, RunStart start) {
        var parent = start.event().getParentWorkflowExecution();
        var starter = RunStart.read(client, parent.getWorkflowId(), parent.getRunId());
        if (starter.type().equals(WorkflowTypes.FLEET.type())) {
            if (start.type().equals(NOTICE)) {
                // The signer is not authorized again, because the notification can be about its revoked key.
                return verifiedRollout(parent.getWorkflowId(), parent.getRunId())
                        .principal();
            }
            var rollout = rollout(parent.getWorkflowId(), parent.getRunId());
            rollout.proof().requireOwn(workflow, start);
            return rollout.principal();
        }
        var type = start.type();
        var scheduled = starter.type().equals(RunTypes.SCHEDULED)
                && (type.equals(RECONCILE)
                        || (type.equals(PATCH)
                                && starter.input(ScheduledRequest.class).patches()))
                && workflow.equals(Names.clusterWorkflow(
                        starter.input(ScheduledRequest.class).run().manifest().name()));
        var notice = type.equals(NOTICE) && RunTypes.TYPES.contains(starter.type());
        if (!scheduled && !notice) {
            throw new NotProvenException(
                    parent.getWorkflowId() + " is not allowed to start a " + type + " with ID " + workflow);
        }
        return principal(parent.getWorkflowId(), parent.getRunId());
    }

    private String ofSchedule(String workflow, RunStart firing) {
        var action = new ScheduleProofs.Action(
                firing.event().getHeader(), firing.event().getInput(), firing.input(ScheduledRequest.class));
        var principal = schedules.principal(action, signatures);
        Reach.of(action.request()).requireSiteOf(firing.taskQueue());
        if (!workflow.startsWith(action.scheduleId())) {
            throw new NotProvenException("the signature is for " + action.scheduleId() + ", not " + workflow);
        }
        return principal;
    }

    private String signed(String workflow, String run, RunStart start) {
        // The input of an unsigned request may be anything, so that is reported first.
        proof(start);
        var descriptor = WorkflowTypes.named(start.type())
                .orElseThrow(() -> new NotProvenException("this worker has no workflow type " + start.type()));
        Object input = descriptor.input() == Void.class ? null : start.input(descriptor.input());
        return signed(workflow, run, start, descriptor.roleOf(input), reach(workflow, start, input));
    }

    private String signed(String workflow, String run, RunStart start, Role role, Reach reach) {
        var proven = proof(start).proven(role, signatures.about(reach));
        proven.mustSay("a workflow of type", proven.statement().name(), start.type());
        proven.mustSay(
                "input",
                proven.statement().input(),
                InputDigest.of(start.event().getInput()));
        proven.mustSay("a", proven.statement().request(), Statement.START);
        proven.mustSay("workflow", proven.statement().workflow(), workflow);
        Freshness.require(proven.statement().issuedMs(), start.time().toEpochMilli());
        if (!nonces.firstUse(proven.statement().nonce(), run).equals(run)) {
            throw new NotProvenException("the request was already used by another run");
        }
        return proven.principal();
    }

    private static Reach reach(String workflow, RunStart start, @Nullable Object input) {
        return Reach.of(input).locking(workflow).requireSiteOf(start.taskQueue());
    }

    private static Proof proof(RunStart start) {
        return Proof.in(start.event().getHeader().getFieldsMap()).orElseThrow(NotProvenException::unsigned);
    }
}
