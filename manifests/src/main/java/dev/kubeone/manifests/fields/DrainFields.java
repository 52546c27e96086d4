package dev.kubeone.manifests.fields;

import static dev.kubeone.manifests.fields.Kinds.text;

import dev.kubeone.manifests.rules.NumberCheck;
import dev.kubeone.manifests.rules.TextCheck;
import dev.kubeone.manifests.schema.Choice;
import dev.kubeone.manifests.schema.Field;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.manifests.schema.WholeNumber;
import dev.kubeone.model.manifest.DrainPolicy;
import dev.kubeone.model.manifest.DrainPolicy.Pods;
import dev.kubeone.model.manifest.DrainPolicy.Then;
import java.util.List;

/** Fields of {@link DrainPolicy}. */
final class DrainFields {
    static final Field<Integer> WAIT = Field.of(
                    "waitSeconds",
                    new WholeNumber(NumberCheck.SECONDS),
                    "How long to retry, every few seconds, evictions that a PodDisruptionBudget blocks.")
            .or(DrainPolicy.DEFAULT.waitSeconds());
    static final Field<Integer> NOTIFY = Field.of(
                    "notifySeconds",
                    new WholeNumber(NumberCheck.SECONDS),
                    "How long to wait after `waitSeconds` for pod owners, who are notified by an event on each pod.")
            .or(DrainPolicy.DEFAULT.notifySeconds());
    static final Field<Integer> RETRY = Field.of(
                    "retrySeconds",
                    new WholeNumber(NumberCheck.SECONDS),
                    "How long to retry evictions after `notifySeconds`, at a longer interval.")
            .or(DrainPolicy.DEFAULT.retrySeconds());
    static final Field<String> THEN = Field.of(
                    "then",
                    new Choice(List.of("park", "skip", "force")),
                    "Action if evictions are still blocked: wait for an operator, skip the node, or delete the "
                            + "pods regardless of their PodDisruptionBudgets.")
            .or("park");
    static final Field<String> FORCED_BY = text(
                    "forcedBy", TextCheck.ANY, "Person responsible for `then: force`. Recorded in the run.")
            .like("alice");
    static final Field<String> EMPTY_DIR = Field.of(
                    "emptyDir",
                    new Choice(List.of("evict", "refuse")),
                    "Whether to evict pods with emptyDir volumes, whose data is lost on eviction.")
            .or("evict");
    static final Field<String> UNMANAGED = Field.of(
                    "unmanaged",
                    new Choice(List.of("evict", "refuse")),
                    "Whether to evict pods that are not managed by a controller.")
            .or("refuse");
    static final Field<List<String>> RELEASED = Kinds.texts(
                    "releasedBudgets",
                    TextCheck.BUDGET,
                    "PodDisruptionBudgets that allow no eviction until their controller sees the cordon. They do not block a plan.")
            .like("[databases/postgres-*]");

    static final Shape<DrainPolicy> SHAPE = Kinds.shape(
            "drain policy",
            v -> new DrainPolicy(
                    v.get(WAIT),
                    v.get(NOTIFY),
                    v.get(RETRY),
                    Then.valueOf(v.get(THEN)),
                    v.get(FORCED_BY),
                    Pods.valueOf(v.get(EMPTY_DIR)),
                    Pods.valueOf(v.get(UNMANAGED)),
                    v.get(RELEASED)),
            WAIT,
            NOTIFY,
            RETRY,
            THEN,
            FORCED_BY,
            EMPTY_DIR,
            UNMANAGED,
            RELEASED);

    private DrainFields() {}
}
