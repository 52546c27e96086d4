package dev.kubeone.model.manifest;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Controls how an upgrade is rolled out. Host counts are numbers or percentages, such as "2" or "25%".
 *
 * @param through patch versions for intermediate minor releases; defaults to the latest known version
 * @param maxUnavailable the maximum number of ungrouped workers to upgrade in parallel
 * @param growing whether the batch size doubles after each batch, up to the limit
 * @param failureBudget the number of failed workers that can be quarantined before the run waits for an operator
 * @param groups worker groups with separate limits; a worker belongs to the first matching group
 * @param windows the maintenance windows; empty means no restriction
 * @param gates additional checks after each batch; absent in histories of older versions
 * @param returnMinutes how long the run waits at the end to upgrade unreachable quarantined workers; 0 disables waiting
 * @param controlPlane {@link #FAST} or {@link #KUBEADM}
 * @param rebootMinutes how long a host may take to return from a reboot
 */
@RecordBuilder
public record UpgradePolicy(
        List<String> through,
        String maxUnavailable,
        boolean growing,
        String failureBudget,
        List<Group> groups,
        List<MaintenanceWindow> windows,
        UpgradeGates gates,
        int returnMinutes,
        String controlPlane,
        int rebootMinutes) {
    /** Replaces the static pods of a control plane together. */
    public static final String FAST = "fast";

    /** Lets kubeadm replace the static pods one at a time. */
    public static final String KUBEADM = "kubeadm";

    /** The firmware of a server alone can take ten minutes. */
    private static final int REBOOT_MINUTES = 20;

    public static final UpgradePolicy DEFAULT = new UpgradePolicy(
            List.of(), "1", false, "1", List.of(), List.of(), UpgradeGates.NONE, 0, FAST, REBOOT_MINUTES);

    public UpgradePolicy {
        through = through == null ? List.of() : List.copyOf(through);
        maxUnavailable = maxUnavailable == null || maxUnavailable.isEmpty() ? "1" : maxUnavailable;
        failureBudget = failureBudget == null || failureBudget.isEmpty() ? "1" : failureBudget;
        groups = groups == null ? List.of() : List.copyOf(groups);
        windows = windows == null ? List.of() : List.copyOf(windows);
        gates = gates == null ? UpgradeGates.NONE : gates;
        controlPlane = controlPlane == null ? FAST : controlPlane;
        rebootMinutes = rebootMinutes == 0 ? REBOOT_MINUTES : rebootMinutes;
    }

    public UpgradePolicyBuilder toBuilder() {
        return UpgradePolicyBuilder.builder(this);
    }

    /**
     * A group of workers that share a limit.
     *
     * @param matchLabels selects workers by their labels in the manifest
     */
    public record Group(Map<String, String> matchLabels, String maxUnavailable) {
        public Group {
            matchLabels = Collections.unmodifiableMap(new TreeMap<>(matchLabels));
        }

        public boolean matches(HostConfig worker) {
            return worker.labels().entrySet().containsAll(matchLabels.entrySet());
        }
    }
}
