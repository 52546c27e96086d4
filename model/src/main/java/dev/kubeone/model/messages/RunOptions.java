package dev.kubeone.model.messages;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kubeone.model.json.Json;
import dev.kubeone.model.plan.ApproveEach;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.ManifestDigests;
import dev.kubeone.model.plan.Plan;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The options of a request, as one flat JSON object. Each operation has its own record of them in {@code RunKind}. Those
 * that code shared by several operations reads are components here. A missing option is off.
 *
 * @param fix the kinds of drift to repair; the others are only reported
 * @param approveEach where the run waits for another approval
 * @param removeHosts whether nodes that are not in the manifest are removed and their hosts reset
 * @param reportUntilMs for a schedule that fires outside its maintenance windows, when the next one opens; otherwise 0
 * @param allDifferences whether a plan lists every field that differs, not only the first ones
 * @param own all other options, which only their operation reads
 */
@RecordBuilder
public record RunOptions(
        Set<DriftKind> fix,
        List<ApproveEach> approveEach,
        boolean removeHosts,
        long reportUntilMs,
        boolean allDifferences,
        @JsonAnyGetter @JsonAnySetter Map<String, Object> own) {
    public static final RunOptions NONE = new RunOptions(new TreeSet<>(), List.of(), false, 0, false, new TreeMap<>());

    private static final String APPROVED = "approvedInterruptions";
    private static final String REPLACED = "approvedToReplace";

    private static final String UPDATES = "approvedUpdates";
    private static final String REPLACING = "replacingHosts";
    private static final String NEW_UPDATE = "an update is newer than the rollout's plans: ";
    private static final JsonMapper JSON = Json.MAPPER
            .rebuild()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    public RunOptions {
        approveEach = List.copyOf(approveEach);
        fix = Collections.unmodifiableSet(new TreeSet<>(fix));
        var set = new TreeMap<>(own);
        set.values().removeIf(Boolean.FALSE::equals);
        own = Collections.unmodifiableMap(set);
    }

    /** From the options record of an operation. */
    public static RunOptions of(Record options) {
        return JSON.convertValue(options, RunOptions.class);
    }

    /** Returns these options together with those of another record. */
    public RunOptions and(Record more) {
        ObjectNode all = JSON.valueToTree(this);
        return JSON.convertValue(all.setAll(JSON.<ObjectNode>valueToTree(more)), RunOptions.class);
    }

    /** As the options record of an operation. */
    public <T extends Record> T as(Class<T> type) {
        return JSON.convertValue(this, type);
    }

    public RunOptions withFix(Set<DriftKind> kinds) {
        return RunOptionsBuilder.builder(this).fix(kinds).build();
    }

    public RunOptions withAllDifferences(boolean all) {
        return RunOptionsBuilder.builder(this).allDifferences(all).build();
    }

    /** Repairs nothing until a maintenance window opens. */
    public RunOptions reportingUntil(long opensAtMs) {
        return RunOptionsBuilder.builder(this)
                .fix(new TreeSet<>())
                .reportUntilMs(opensAtMs)
                .build();
    }

    /** Marks the options of a schedule while a replacement of its cluster's hosts is unfinished, or removes that mark. */
    public RunOptions whileReplacingHosts(boolean unfinished) {
        var more = new TreeMap<>(own);
        more.put(REPLACING, unfinished);
        return RunOptionsBuilder.builder(this).own(more).build();
    }

    /** Whether a schedule only reports drift, because it has a manifest that is not completely applied. */
    public boolean awaitReplacement() {
        return own.containsKey(REPLACING);
    }

    /** Whether the run uses hosts that are not in its manifest, which a signer's limits must allow. */
    public boolean reachUnlistedHosts() {
        return removeHosts || awaitReplacement();
    }

    /**
     * Limits an approval in advance.
     *
     * @param interruptions the IDs of the interrupting steps that a plan may have
     * @param appliedManifest the {@link ManifestDigests#applied} that a plan may replace, or null for any
     * @param updates the {@link Plan#updates} that a plan may have; if empty, only the interruptions limit them
     */
    public RunOptions approving(List<String> interruptions, @Nullable String appliedManifest, List<String> updates) {
        var more = new TreeMap<>(own);
        more.put(APPROVED, interruptions);
        more.compute(UPDATES, (key, any) -> updates.isEmpty() ? null : updates);
        more.compute(REPLACED, (key, any) -> appliedManifest);
        return RunOptionsBuilder.builder(this).own(more).build();
    }

    /** Describes what an approval in advance does not cover, one item per line. */
    public List<String> unapproved(Plan plan) {
        var lines = new ArrayList<String>();
        if (own.get(REPLACED) instanceof String then && plan.manifests() != null) {
            plan.manifests().changeSince(then).ifPresent(lines::add);
        }
        if (own.get(APPROVED) instanceof List<?> approved) {
            plan.interruptions()
                    .filter(step -> !approved.contains(step.id()))
                    .forEach(step -> lines.add("now needed: " + step.host() + ": " + step.title()));
        }
        if (own.get(UPDATES) instanceof List<?> approved) {
            plan.updates()
                    .filter(update -> !approved.contains(update))
                    .forEach(update -> lines.add(NEW_UPDATE + update));
        }
        return lines;
    }

    /** Returns the updates that these lines of {@link #unapproved} name. */
    public static List<String> updatesIn(List<String> lines) {
        return lines.stream()
                .filter(line -> line.startsWith(NEW_UPDATE))
                .map(line -> line.substring(NEW_UPDATE.length()))
                .toList();
    }
}
