package dev.kubeone.manifests.fields;

import static dev.kubeone.manifests.fields.Kinds.flag;
import static dev.kubeone.manifests.fields.Kinds.map;
import static dev.kubeone.manifests.fields.Kinds.number;
import static dev.kubeone.manifests.fields.Kinds.text;
import static dev.kubeone.manifests.fields.Kinds.texts;

import dev.kubeone.manifests.rules.KubernetesVersion;
import dev.kubeone.manifests.rules.NumberCheck;
import dev.kubeone.manifests.rules.TextCheck;
import dev.kubeone.manifests.schema.Choice;
import dev.kubeone.manifests.schema.Field;
import dev.kubeone.manifests.schema.ListOf;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.model.manifest.MaintenanceWindow;
import dev.kubeone.model.manifest.UpgradeGates;
import dev.kubeone.model.manifest.UpgradePolicy;
import java.util.List;
import java.util.Map;

/** Fields of {@link UpgradePolicy}. */
final class UpgradeFields {
    private static final List<String> DAY_NAMES =
            List.of("monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday");

    static final Field<List<String>> THROUGH = texts(
                    "through",
                    TextCheck.VERSION,
                    "Patch versions to use for intermediate minor releases, instead of the latest known ones.")
            .like("[1.34.4]");
    static final Field<String> CONTROL_PLANE = Field.of(
                    "controlPlane",
                    new Choice(List.of(UpgradePolicy.FAST, UpgradePolicy.KUBEADM)),
                    "How the static pods of a control plane are replaced: together, or one at a time by kubeadm. A single "
                            + "control plane always uses kubeadm.")
            .or(UpgradePolicy.FAST);
    static final Field<String> MAX_UNAVAILABLE = text(
                    "maxUnavailable",
                    TextCheck.HOSTS,
                    "Maximum number of ungrouped static workers to upgrade in parallel. The very first worker is "
                            + "upgraded alone.")
            .or(UpgradePolicy.DEFAULT.maxUnavailable())
            .like("25%");
    static final Field<Boolean> GROWING = flag("growing", "Double the batch size after each batch, up to the limit.");
    static final Field<String> FAILURE_BUDGET = text(
                    "failureBudget",
                    TextCheck.HOSTS_OR_NONE,
                    "Number of failed static workers that can be quarantined before the run waits for an operator.")
            .or(UpgradePolicy.DEFAULT.failureBudget())
            .like("5%");
    static final Field<Integer> RETURN_MINUTES = number(
                    "returnMinutes",
                    NumberCheck.MINUTES,
                    "How long a run waits at the end for unreachable quarantined static workers, to upgrade them "
                            + "if they come back. With 0, the run finishes immediately as done in part.")
            .or(UpgradePolicy.DEFAULT.returnMinutes())
            .like("240");
    static final Field<Integer> REBOOT_MINUTES = number(
                    "rebootMinutes", NumberCheck.POSITIVE_MINUTES, "How long a host may take to return from a reboot.")
            .or(UpgradePolicy.DEFAULT.rebootMinutes());

    static final Field<Map<String, String>> MATCH_LABELS = map(
                    "matchLabels",
                    TextCheck.METADATA_KEY,
                    TextCheck.LABEL_VALUE,
                    "Selects workers by their labels in the manifest.")
            .must()
            .like("{tier: database}");
    static final Field<String> GROUP_LIMIT = text(
                    "maxUnavailable", TextCheck.HOSTS, "Maximum number of workers in the group to upgrade in parallel.")
            .or(UpgradePolicy.DEFAULT.maxUnavailable())
            .like("2");
    static final Shape<UpgradePolicy.Group> GROUP = Kinds.shape(
            "worker group",
            v -> new UpgradePolicy.Group(v.get(MATCH_LABELS), v.get(GROUP_LIMIT)),
            MATCH_LABELS,
            GROUP_LIMIT);
    static final Field<List<UpgradePolicy.Group>> GROUPS = Field.of(
            "groups",
            new ListOf<>(GROUP),
            "Worker groups with separate limits. A worker belongs to the first group that matches its labels.");
    static final Field<List<String>> DAYS = Field.of(
                    "days",
                    new ListOf<>(new Choice(DAY_NAMES)),
                    "Days on which the window opens. If empty, it opens every day.")
            .like("[saturday, sunday]");
    static final Field<String> FROM = text("from", TextCheck.TIME_OF_DAY, "Start time of the window.")
            .must()
            .like("\"22:00\"");
    static final Field<String> UNTIL = text(
                    "until",
                    TextCheck.TIME_OF_DAY,
                    "End time of the window. If it is not later than `from`, the window ends on the next day.")
            .must()
            .like("\"04:00\"");
    static final Field<String> TIME_ZONE = text("timeZone", TextCheck.TIME_ZONE, "Time zone of `from` and `until`.")
            .or("UTC")
            .like("Europe/Berlin");
    static final Shape<MaintenanceWindow> WINDOW = Kinds.shape(
            "maintenance window",
            v -> new MaintenanceWindow(v.get(DAYS), v.get(FROM), v.get(UNTIL), v.get(TIME_ZONE)),
            DAYS,
            FROM,
            UNTIL,
            TIME_ZONE);
    static final Field<List<MaintenanceWindow>> WINDOWS = Field.of(
            "windows",
            new ListOf<>(WINDOW),
            "Maintenance windows in which control plane upgrades and worker batches can start. Outside a "
                    + "window, the run waits at a safe point.");
    static final Field<Integer> PASSES = number(
                    "passes", NumberCheck.POSITIVE, "Number of consecutive times that an HTTP check must pass.")
            .or(UpgradeGates.NONE.passes());
    static final Field<Integer> INTERVAL = number(
                    "intervalSeconds", NumberCheck.SECONDS, "Interval between HTTP checks.")
            .or(UpgradeGates.NONE.intervalSeconds());
    static final Field<Integer> GATE_TIMEOUT = number(
                    "timeoutSeconds",
                    NumberCheck.SECONDS,
                    "How long to wait for each gate before the run waits for an operator. A failed gate is never "
                            + "skipped automatically.")
            .or(UpgradeGates.NONE.timeoutSeconds());
    static final Field<String> HTTP_NAME = text("name", TextCheck.LABEL_NAME, "Name shown in status and history.")
            .must()
            .like("shop");
    static final Field<String> HTTP_URL = text(
                    "url",
                    TextCheck.URL,
                    "URL to request with GET. Cluster Services (`service.namespace.svc`) are requested through "
                            + "the API server, and other URLs directly by the worker process. Do not include secrets.")
            .must()
            .like("http://shop.default.svc/healthz");
    static final Field<Integer> EXPECT_STATUS = number(
                    "expectStatus", NumberCheck.HTTP_STATUS, "Expected HTTP status code. Redirects are not followed.")
            .or(200);
    static final Shape<UpgradeGates.Http> HTTP_CHECK = Kinds.shape(
            "HTTP check",
            v -> new UpgradeGates.Http(v.get(HTTP_NAME), v.get(HTTP_URL), v.get(EXPECT_STATUS)),
            HTTP_NAME,
            HTTP_URL,
            EXPECT_STATUS);
    static final Field<List<UpgradeGates.Http>> HTTP =
            Field.of("http", new ListOf<>(HTTP_CHECK), "HTTP checks, run sequentially.");
    static final Field<String> JOB_NAME = text("name", TextCheck.LABEL_NAME, "Name shown in status and history.")
            .must()
            .like("smoke");
    static final Field<String> JOB_NAMESPACE = text("namespace", TextCheck.NAMESPACE, "Namespace of the Job.")
            .or("default")
            .like("shop");
    static final Field<String> FROM_CRON_JOB = text(
                    "fromCronJob",
                    TextCheck.HOSTNAME,
                    "CronJob in the same namespace to use as the Job template. It can be suspended.")
            .must()
            .like("smoke");
    static final Shape<UpgradeGates.Job> JOB = Kinds.shape(
            "Job to run",
            v -> new UpgradeGates.Job(v.get(JOB_NAME), v.get(JOB_NAMESPACE), v.get(FROM_CRON_JOB)),
            JOB_NAME,
            JOB_NAMESPACE,
            FROM_CRON_JOB);
    static final Field<List<UpgradeGates.Job>> JOBS =
            Field.of("jobs", new ListOf<>(JOB), "Kubernetes Jobs that must succeed. Each runs once, sequentially.");
    static final Shape<UpgradeGates> GATES_SHAPE = Kinds.shape(
            "gates",
            v -> new UpgradeGates(v.get(PASSES), v.get(INTERVAL), v.get(GATE_TIMEOUT), v.get(HTTP), v.get(JOBS)),
            PASSES,
            INTERVAL,
            GATE_TIMEOUT,
            HTTP,
            JOBS);
    static final Field<UpgradeGates> GATES = Field.of(
            "gates",
            GATES_SHAPE,
            "Checks that must pass before workers are upgraded and after each batch, in addition to "
                    + "workload availability.");
    static final Shape<UpgradePolicy> SHAPE = Kinds.shape(
            "upgrade policy",
            v -> UpgradePolicy.DEFAULT.toBuilder()
                    .through(v.get(THROUGH).stream()
                            .map(KubernetesVersion::trimmed)
                            .toList())
                    .maxUnavailable(v.get(MAX_UNAVAILABLE))
                    .growing(v.get(GROWING))
                    .failureBudget(v.get(FAILURE_BUDGET))
                    .groups(v.get(GROUPS))
                    .windows(v.get(WINDOWS))
                    .gates(v.get(GATES))
                    .returnMinutes(v.get(RETURN_MINUTES))
                    .controlPlane(v.get(CONTROL_PLANE))
                    .rebootMinutes(v.get(REBOOT_MINUTES))
                    .build(),
            THROUGH,
            MAX_UNAVAILABLE,
            GROWING,
            FAILURE_BUDGET,
            GROUPS,
            WINDOWS,
            GATES,
            RETURN_MINUTES,
            CONTROL_PLANE,
            REBOOT_MINUTES);

    private UpgradeFields() {}
}
