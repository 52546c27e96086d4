package dev.kubeone.model.manifest;

import static dev.kubeone.model.fields.NumberCheck.POSITIVE_SECONDS;
import static dev.kubeone.model.fields.TextCheck.HOSTNAME;
import static dev.kubeone.model.fields.TextCheck.LABEL_NAME;
import static dev.kubeone.model.fields.TextCheck.NAMESPACE;

import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.Defaults;
import dev.kubeone.model.fields.Field;
import dev.kubeone.model.fields.Field.Form;
import java.util.List;

/**
 * The actions around the drain of each node. Those of one list run in order.
 *
 * @param beforeDrain Hooks that run before the node is cordoned.
 * @param afterDrain Hooks that run after the node is drained.
 * @param beforeUncordon Hooks that run before the node is uncordoned.
 * @param afterUncordon Hooks that run after the node is uncordoned.
 */
@Block("hooks")
public record Hooks(
        List<Hook> beforeDrain, List<Hook> afterDrain, List<Hook> beforeUncordon, List<Hook> afterUncordon) {
    public static final Hooks NONE = Defaults.of(Hooks.class);

    /** The exit code with which a hook reports "not yet": EX_TEMPFAIL of sysexits.h. */
    public static final int NOT_YET = 75;

    public Hooks {
        beforeDrain = List.copyOf(beforeDrain);
        afterDrain = List.copyOf(afterDrain);
        beforeUncordon = List.copyOf(beforeUncordon);
        afterUncordon = List.copyOf(afterUncordon);
    }

    /** When a hook runs. */
    public enum Point {
        beforeDrain,
        afterDrain,
        beforeUncordon,
        afterUncordon
    }

    /**
     * Exactly one of {@code script} and {@code fromCronJob} is set.
     *
     * @param name Name shown in plans and status.
     * @param script Bash script that runs as root on the node's host. Exit code 75 means not yet. Do not include secrets.
     * @param fromCronJob CronJob to use as the template of a Job, instead of a script.
     * @param namespace Namespace of the CronJob.
     * @param timeoutSeconds How long the hook may take, including repetitions, before the run waits for an operator.
     * @param intervalSeconds Pause before a hook that exited with 75 runs again.
     */
    @Block("hook")
    public record Hook(
            @Field(is = LABEL_NAME, required = true, like = "ceph-healthy")
            String name,

            @Field(as = Form.LINES) String script,
            @Field(is = HOSTNAME, like = "ceph-healthy") String fromCronJob,

            @Field(is = NAMESPACE, or = "default", like = "rook-ceph")
            String namespace,

            @Field(in = POSITIVE_SECONDS, or = "600") int timeoutSeconds,
            @Field(in = POSITIVE_SECONDS, or = "10") int intervalSeconds) {}

    public List<Hook> at(Point point) {
        return switch (point) {
            case beforeDrain -> beforeDrain;
            case afterDrain -> afterDrain;
            case beforeUncordon -> beforeUncordon;
            case afterUncordon -> afterUncordon;
        };
    }
}
