package dev.kubeone.activities.kubernetes.addons;

import dev.kubeone.activities.kubernetes.api.ApiCalls;
import dev.kubeone.helm.HelmClient;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.steps.kubernetes.Pruned;
import dev.kubeone.steps.kubernetes.Releases;
import dev.kubeone.steps.kubernetes.Releases.Caller;
import dev.kubeone.steps.kubernetes.Releases.Result;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.Optional;

/** Watches a call of Helm: marks its revision, reports what it waits for, and stops it when waiting cannot help. */
final class HelmOperation implements Releases.Operation {
    /** The prefix of the description of a revision that a later attempt took over. */
    static final String INTERRUPTED = "Interrupted";

    private static final long INSPECTION_NANOS = Duration.ofSeconds(1).toNanos();
    private static final String STARTING = "Helm is preparing the release";
    private static final String ADVICE =
            "if the chart or its values are wrong, cancel the run, correct them and apply again;"
                    + " otherwise fix the cause and retry";

    /** The operations that differ between deploying and uninstalling. */
    interface Work {
        /** The number of the revision that Helm writes. */
        int revision();

        /** Whether Helm creates the release. */
        boolean installs();

        /** Whether Helm waits for the release's objects to become ready. */
        boolean waits();

        void call(HelmClient helm);

        /** Called once Helm has stored the revision, and again only if it throws. */
        default void stored(KubernetesClient client, Revision revision) {}

        /** Called if Helm has failed without storing the revision. */
        default void refused(KubernetesClient client) {}

        /** Called after Helm has succeeded. */
        Pruned complete(KubernetesClient client);
    }

    private final ApiCalls api;
    private final String what;
    private final String release;
    private final Caller caller;
    private final Work work;
    private final ReleaseDiagnosis trouble;
    private final HelmCall call;
    private long inspected = System.nanoTime() - INSPECTION_NANOS;
    private String obstacle = STARTING;
    private String uid = "";
    private boolean begun;

    /** @param release {@code namespace/name} */
    HelmOperation(ApiCalls api, String what, String release, Caller caller, Work work) {
        this.api = api;
        this.what = what;
        this.release = release;
        this.caller = caller;
        this.work = work;
        this.trouble = new ReleaseDiagnosis(work.waits());
        this.call = HelmCall.start(api.call(what, KubernetesClient::getConfiguration), work::call);
    }

    @Override
    public Optional<String> obstacle() {
        if (call.isDone()) {
            return Optional.empty();
        }
        if (uid.isEmpty() || System.nanoTime() - inspected >= INSPECTION_NANOS) {
            inspected = System.nanoTime();
            api.run(what, this::inspect);
        }
        return Optional.of(obstacle);
    }

    private void inspect(KubernetesClient client) {
        var revision = track(client);
        if (revision.isEmpty()) {
            return;
        }
        if (isTakenOver(revision.get())) {
            uid = "";
            throw failure(FailureKind.CANCELLED, "a later attempt has taken the release over", "");
        }
        begun |= revision.get().isUnfinished();
        var found = trouble.find(client, revision.get());
        obstacle = found.map(each -> caller.redactor().redact(each.text()))
                .orElse("revision " + work.revision() + " is " + revision.get().status());
        if (found.filter(ReleaseDiagnosis.Reason::permanent).isPresent()) {
            throw failure(FailureKind.MANIFEST, obstacle, ADVICE);
        }
    }

    /** This attempt may be running on a worker that the Temporal server has given up on. */
    private boolean isTakenOver(Revision revision) {
        return !revision.secret().getMetadata().getUid().equals(uid)
                || (begun && revision.description().startsWith(INTERRUPTED));
    }

    /** Reads and marks the revision, once Helm has written it. */
    private Optional<Revision> track(KubernetesClient client) {
        var records = ReleaseRecords.of(client, release);
        var found = records.revision(work.revision()).filter(Revision::isOurs);
        found.ifPresent(revision -> {
            var stored = revision.secret().getMetadata().getUid();
            if (uid.isEmpty()) {
                work.stored(client, revision);
                uid = stored;
            }
            if (uid.equals(stored)) {
                records.markInProgress(revision, caller, work.installs());
            }
        });
        return found;
    }

    @Override
    public Result result() {
        var error = call.error();
        var revision = api.call(what, this::track);
        if (error.isEmpty()) {
            return new Result(true, api.call(what, work::complete));
        }
        if (revision.isEmpty()) {
            api.run(what, work::refused);
        }
        var message = error.get();
        var reason = revision.flatMap(failed -> api.call(what, client -> trouble.ofFailure(client, failed, message)));
        var why = HelmErrors.readable(message)
                + reason.map(each -> "; " + each.text()).orElse("");
        // A timeout is worth retrying while nothing is known to be wrong, as when a large image is still being pulled.
        var retry = HelmErrors.isTransient(message)
                || (HelmErrors.isTimeout(message)
                        && reason.filter(ReleaseDiagnosis.Reason::diagnosed).isEmpty());
        throw retry
                ? failure(FailureKind.KUBERNETES_API, why, "check the cluster and the chart's repository, then retry")
                : failure(FailureKind.MANIFEST, why, ADVICE);
    }

    private OperatorException failure(FailureKind kind, String why, String next) {
        return kind.error(what, "", caller.redactor().redact(why), next);
    }

    /** An interrupted attempt leaves its revision to the next one, which may be running already. */
    @Override
    public void close() {
        if (call.isDone()) {
            return;
        }
        call.stop();
        if (!uid.isEmpty() && !Thread.currentThread().isInterrupted()) {
            api.run(what, client -> {
                var records = ReleaseRecords.of(client, release);
                records.revision(work.revision())
                        .filter(revision -> revision.isUnfinished()
                                && revision.secret().getMetadata().getUid().equals(uid))
                        .ifPresent(revision -> records.markFailed(revision, "Stopped by KubeOne: " + obstacle));
            });
        }
    }
}
