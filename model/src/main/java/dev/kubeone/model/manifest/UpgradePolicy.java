package dev.kubeone.model.manifest;

import static dev.kubeone.model.fields.NumberCheck.MINUTES;
import static dev.kubeone.model.fields.NumberCheck.POSITIVE_MINUTES;
import static dev.kubeone.model.fields.TextCheck.HOSTS;
import static dev.kubeone.model.fields.TextCheck.HOSTS_OR_NONE;
import static dev.kubeone.model.fields.TextCheck.LABEL_VALUE;
import static dev.kubeone.model.fields.TextCheck.METADATA_KEY;
import static dev.kubeone.model.fields.TextCheck.VERSION;

import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.Defaults;
import dev.kubeone.model.fields.Field;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Controls how an upgrade is rolled out. Host counts are numbers or percentages, such as "2" or "25%".
 *
 * @param through Patch versions to use for intermediate minor releases, instead of the latest known ones.
 * @param maxUnavailable Maximum number of ungrouped static workers to upgrade in parallel. The very first worker is upgraded alone.
 * @param growing Double the batch size after each batch, up to the limit.
 * @param failureBudget Number of failed static workers that can be quarantined before the run waits for an operator.
 * @param groups Worker groups with separate limits. A worker belongs to the first group that matches its labels.
 * @param windows Maintenance windows in which control plane upgrades and worker batches can start. Outside a window, the run waits
 *     at a safe point.
 * @param gates Checks that must pass before workers are upgraded and after each batch, in addition to workload availability.
 * @param returnMinutes How long a run waits at the end for unreachable quarantined static workers, to upgrade them if they come
 *     back. With 0, the run finishes immediately as done in part.
 * @param controlPlane How the static pods of a control plane are replaced: together, or one at a time by kubeadm. A single control
 *     plane always uses kubeadm.
 * @param rebootMinutes How long a host may take to return from a reboot.
 */
@RecordBuilder
@Block("upgrade policy")
public record UpgradePolicy(
        @Field(is = VERSION, like = "[1.34.4]") List<String> through,
        @Field(is = HOSTS, or = "1", like = "25%") String maxUnavailable,
        boolean growing,
        @Field(is = HOSTS_OR_NONE, or = "1", like = "5%") String failureBudget,
        List<Group> groups,
        List<MaintenanceWindow> windows,
        UpgradeGates gates,
        @Field(in = MINUTES, or = "0", like = "240") int returnMinutes,

        @Field(
                oneOf = {"fast", "kubeadm"},
                or = "fast")
        String controlPlane,

        @Field(in = POSITIVE_MINUTES, or = "20") int rebootMinutes) {
    /** Replaces the static pods of a control plane together. */
    public static final String FAST = "fast";

    /** Lets kubeadm replace the static pods one at a time. */
    public static final String KUBEADM = "kubeadm";

    public static final UpgradePolicy DEFAULT = Defaults.of(UpgradePolicy.class);

    public UpgradePolicy {
        through = List.copyOf(through);
        groups = List.copyOf(groups);
        windows = List.copyOf(windows);
    }

    public UpgradePolicyBuilder toBuilder() {
        return UpgradePolicyBuilder.builder(this);
    }

    /**
     * A group of workers that share a limit.
     *
     * @param matchLabels Selects workers by their labels in the manifest.
     * @param maxUnavailable Maximum number of workers in the group to upgrade in parallel.
     */
    @Block("worker group")
    public record Group(
            @Field(keys = METADATA_KEY, is = LABEL_VALUE, required = true, like = "{tier: database}")
            Map<String, String> matchLabels,

            @Field(is = HOSTS, or = "1", like = "2") String maxUnavailable) {
        public Group {
            matchLabels = Collections.unmodifiableMap(new TreeMap<>(matchLabels));
        }

        public boolean matches(HostConfig worker) {
            return worker.labels().entrySet().containsAll(matchLabels.entrySet());
        }
    }
}
