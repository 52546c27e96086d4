package dev.kubeone.manifests.fields;

import static dev.kubeone.manifests.fields.Kinds.number;
import static dev.kubeone.manifests.fields.Kinds.text;

import dev.kubeone.manifests.rules.NumberCheck;
import dev.kubeone.manifests.rules.TextCheck;
import dev.kubeone.manifests.schema.Block;
import dev.kubeone.manifests.schema.Field;
import dev.kubeone.manifests.schema.ListOf;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.model.manifest.Hooks;
import java.util.List;

/** Fields of {@link Hooks}. */
final class HookFields {
    static final Field<String> NAME = text("name", TextCheck.LABEL_NAME, "Name shown in plans and status.")
            .must()
            .like("ceph-healthy");
    static final Field<String> SCRIPT = Field.of(
            "script",
            new Block(TextCheck.ANY),
            "Bash script that runs as root on the node's host. Exit code 75 means not yet. Do not include secrets.");
    static final Field<String> FROM_CRON_JOB = text(
                    "fromCronJob", TextCheck.HOSTNAME, "CronJob to use as the template of a Job, instead of a script.")
            .like("ceph-healthy");
    static final Field<String> NAMESPACE = text("namespace", TextCheck.NAMESPACE, "Namespace of the CronJob.")
            .or("default")
            .like("rook-ceph");
    static final Field<Integer> TIMEOUT = number(
                    "timeoutSeconds",
                    NumberCheck.POSITIVE_SECONDS,
                    "How long the hook may take, including repetitions, before the run waits for an operator.")
            .or(600);
    static final Field<Integer> INTERVAL = number(
                    "intervalSeconds",
                    NumberCheck.POSITIVE_SECONDS,
                    "Pause before a hook that exited with 75 runs again.")
            .or(10);
    static final Shape<Hooks.Hook> HOOK = Kinds.shape(
            "hook",
            v -> new Hooks.Hook(
                    v.get(NAME),
                    v.get(SCRIPT),
                    v.get(FROM_CRON_JOB),
                    v.get(NAMESPACE),
                    v.get(TIMEOUT),
                    v.get(INTERVAL)),
            NAME,
            SCRIPT,
            FROM_CRON_JOB,
            NAMESPACE,
            TIMEOUT,
            INTERVAL);

    static final Field<List<Hooks.Hook>> BEFORE_DRAIN =
            Field.of("beforeDrain", new ListOf<>(HOOK), "Hooks that run before the node is cordoned.");
    static final Field<List<Hooks.Hook>> AFTER_DRAIN =
            Field.of("afterDrain", new ListOf<>(HOOK), "Hooks that run after the node is drained.");
    static final Field<List<Hooks.Hook>> BEFORE_UNCORDON =
            Field.of("beforeUncordon", new ListOf<>(HOOK), "Hooks that run before the node is uncordoned.");
    static final Field<List<Hooks.Hook>> AFTER_UNCORDON =
            Field.of("afterUncordon", new ListOf<>(HOOK), "Hooks that run after the node is uncordoned.");

    static final Field<Hooks> HOOKS = Field.of(
            "hooks",
            Kinds.shape(
                    "hooks",
                    v -> new Hooks(
                            v.get(BEFORE_DRAIN), v.get(AFTER_DRAIN), v.get(BEFORE_UNCORDON), v.get(AFTER_UNCORDON)),
                    BEFORE_DRAIN,
                    AFTER_DRAIN,
                    BEFORE_UNCORDON,
                    AFTER_UNCORDON),
            "Scripts and Jobs that run around the drain of each node. Not available in KubeOne.");

    private HookFields() {}
}
