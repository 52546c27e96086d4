package dev.kubeone.activities.observe;

import dev.kubeone.activities.notices.Notices;
import dev.kubeone.model.plan.Finding;
import dev.kubeone.steps.kubernetes.ClusterApi;
import dev.kubeone.steps.sequence.FindingRecord;
import dev.kubeone.steps.sequence.FindingTimes;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records findings and their first-seen times in the cluster, and sends one notification for each. */
record FindingStore(ClusterApi api, Notices notices) {
    private static final Logger LOG = LoggerFactory.getLogger(FindingStore.class);

    /** Writes nothing if the findings have not changed. */
    void remember(String cluster, List<Finding> findings, long nowMs) {
        var ids = findings.stream().map(Finding::id).toList();
        var known = FindingTimes.read(api.facts().applied(), ids);
        var now = new TreeMap<String, FindingRecord>();
        ids.forEach(id -> now.put(id, known.getOrDefault(id, new FindingRecord(nowMs, false))));
        if (notified(cluster, findings, known, now)) {
            now.replaceAll((id, record) -> record.asNotified());
        } else {
            // Keep resolved findings until their notification is delivered.
            known.forEach(now::putIfAbsent);
        }
        if (!now.equals(known)) {
            api.applied().rememberFindings(FindingTimes.data(now));
        }
    }

    private static boolean wasNotified(@Nullable FindingRecord record) {
        return record != null && record.notified();
    }

    private boolean notified(
            String cluster, List<Finding> findings, Map<String, FindingRecord> known, Map<String, FindingRecord> now) {
        var found = findings.stream()
                .filter(finding -> !wasNotified(now.get(finding.id())))
                .toList();
        var gone = known.keySet().stream()
                .filter(id -> !now.containsKey(id) && wasNotified(known.get(id)))
                .toList();
        if (found.isEmpty() && gone.isEmpty()) {
            return true;
        }
        try {
            notices.drift(cluster, found, gone);
            return true;
        } catch (IOException e) {
            LOG.warn(
                    "Could not send the findings for {}: {}; will retry after the next observation",
                    cluster,
                    e.getMessage());
            return false;
        }
    }
}
