package dev.kubeone.lab.compare;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toCollection;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds the permissions that an upstream subject has and our counterpart lacks. The counterpart of a service account is
 * the account of our paired workload. Other subjects are matched by name.
 *
 * @param workloads all upstream workloads
 * @param pairs our workloads, keyed by upstream workload
 */
record RbacComparison(Rbac upstream, Rbac ours, List<Workload> workloads, Map<Workload, Workload> pairs) {
    Stream<Omission> omissions() {
        return upstream.subjects().stream().flatMap(this::omissions);
    }

    /**
     * If we split an upstream account into several, each is reported separately as {@code ServiceAccount/theirs/ours}.
     */
    private Stream<Omission> omissions(Subject theirs) {
        var counterparts = counterparts(theirs).distinct().toList();
        return counterparts.stream().flatMap(our -> {
            var place = counterparts.size() == 1 ? theirs.place() : theirs.place() + "/" + our.name();
            return Stream.concat(permissions(theirs, our), externalRoles(theirs, our))
                    .map(missing -> new Omission(place, missing));
        });
    }

    /** Empty for the account of a missing workload, because the workload itself is reported. */
    private Stream<Subject> counterparts(Subject theirs) {
        if (workloads.stream().noneMatch(workload -> workload.serviceAccount().equals(theirs))) {
            return Stream.of(new Subject(theirs.kind(), ourNamespace(theirs.namespace()), theirs.name()));
        }
        return pairs.entrySet().stream()
                .filter(pair -> pair.getKey().serviceAccount().equals(theirs))
                .map(pair -> pair.getValue().serviceAccount());
    }

    private Stream<String> permissions(Subject theirs, Subject our) {
        var verbsByTarget = upstream.grants(theirs).stream()
                .flatMap(grant -> grant.permissions().stream())
                .map(permission -> permission.in(ourNamespace(permission.namespace())))
                .filter(permission -> !ours.allows(our, permission))
                .collect(groupingBy(
                        Permission::target, TreeMap::new, mapping(Permission::verb, toCollection(TreeSet::new))));
        return verbsByTarget.entrySet().stream()
                .map(each -> Omission.PERMISSION + String.join("+", each.getValue()) + " " + each.getKey());
    }

    /** The rules of a role that upstream does not define are unknown, so we must bind the same role. */
    private Stream<String> externalRoles(Subject theirs, Subject our) {
        return upstream.grants(theirs).stream()
                .filter(grant -> grant.external() && !ours.binds(our, grant.role(), ourNamespace(grant.namespace())))
                .map(grant -> Omission.BINDING + grant.role());
    }

    /** Upstream's own namespace corresponds to the one that our workloads run in. */
    private String ourNamespace(String theirs) {
        return pairs.entrySet().stream()
                .filter(pair -> pair.getKey().namespace().equals(theirs))
                .map(pair -> pair.getValue().namespace())
                .findFirst()
                .orElse(theirs);
    }
}
