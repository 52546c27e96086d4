package dev.kubeone.model.plan;

import dev.kubeone.model.fields.Limit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The rules for processing workers in batches, shared by the planner and by runs in progress.
 *
 * @param groups each worker in the manifest belongs to one group
 * @param growing whether the batch size doubles with each batch, up to the limit
 * @param failureBudget how many failed workers can be quarantined before the run waits for an operator
 */
public record BatchPolicy(List<Group> groups, boolean growing, int failureBudget) {
    public static final BatchPolicy NONE = new BatchPolicy(List.of(), false, 0);

    /** Caps the number of doublings to prevent overflow. */
    private static final int MOST_DOUBLINGS = 20;

    public BatchPolicy {
        groups = List.copyOf(groups);
    }

    /**
     * Workers that share a limit.
     *
     * @param name the group's labels, or "" for the default group
     * @param maxUnavailable how many workers are processed at once, such as "2" or "25%"
     * @param hosts all workers in the group, including those that need no changes
     */
    public record Group(String name, String maxUnavailable, List<String> hosts) {
        public Group {
            hosts = List.copyOf(hosts);
        }

        int limit() {
            return Limit.parse(maxUnavailable).atLeastOneOf(hosts.size());
        }
    }

    public boolean has(String host) {
        return groups.stream().anyMatch(group -> group.hosts().contains(host));
    }

    /**
     * Returns a copy that also has the groups of the workers that leave.
     *
     * @param joining hosts that the failure budget must not cover, because they replace those workers
     */
    public BatchPolicy withLeaving(BatchPolicy leaving, List<String> joining) {
        var staying = groups.stream()
                .map(group -> new Group(
                        group.name(),
                        group.maxUnavailable(),
                        group.hosts().stream()
                                .filter(host -> !joining.contains(host))
                                .toList()));
        return new BatchPolicy(
                Stream.concat(staying, leaving.groups().stream()).toList(), leaving.growing(), failureBudget);
    }

    /** Returns a copy with the given limit for every group. */
    public BatchPolicy limitedTo(Limit limit) {
        var changed = groups.stream()
                .map(group -> new Group(group.name(), limit.toString(), group.hosts()))
                .toList();
        return new BatchPolicy(changed, growing, failureBudget);
    }

    /**
     * Splits workers into batches. The first batch is a single canary, and each later batch takes up to the limit from
     * each group.
     *
     * @param left the remaining workers, in order
     * @param begun the number of batches that have already started
     */
    public List<List<String>> batches(List<String> left, int begun) {
        var rest = new ArrayList<>(left);
        var batches = new ArrayList<List<String>>();
        while (!rest.isEmpty()) {
            var batch = next(rest, begun + batches.size());
            rest.removeAll(batch);
            batches.add(batch);
        }
        return batches;
    }

    private List<String> next(List<String> rest, int before) {
        if (before == 0) {
            return List.of(rest.get(0));
        }
        var batch = new ArrayList<String>();
        for (var group : groups) {
            rest.stream()
                    .filter(group.hosts()::contains)
                    .limit(size(group, before))
                    .forEach(batch::add);
        }
        if (batch.isEmpty()) {
            return List.of(rest.get(0));
        }
        // Use manifest order instead of group order, because operators see this list.
        return rest.stream().filter(batch::contains).toList();
    }

    private int size(Group group, int before) {
        return growing ? Math.min(group.limit(), 1 << Math.min(before, MOST_DOUBLINGS)) : group.limit();
    }
}
