package dev.kubeone.steps.kubeadm;

import dev.kubeone.model.plan.Count;
import dev.kubeone.model.plan.Difference;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Describes the change of a flag whose value is a list by what it adds and removes. */
public final class ListFlags {
    public static final String ENABLED_PLUGINS = "enable-admission-plugins";

    /** The API server runs these unless they are disabled, in each release that has them. KubeOne names them all. */
    private static final Pattern DEFAULT_PLUGINS = Pattern.compile("NamespaceLifecycle|LimitRanger|ServiceAccount"
            + "|TaintNodesByCondition|PodSecurity|Priority|Default(TolerationSeconds|StorageClass|IngressClass)"
            + "|StorageObjectInUseProtection|PersistentVolumeClaimResize|RuntimeClass|ClusterTrustBundleAttest"
            + "|Certificate(Approval|Signing|SubjectRestriction)|PodTopologyLabels|NodeDeclaredFeatureValidator"
            + "|(Mutating|Validating)Admission(Policy|Webhook)|ResourceQuota");

    private ListFlags() {}

    /** Returns the items that the component would not have without the flag. */
    public static List<String> items(String flag, String value) {
        return Stream.of(value.split(ComponentFlags.THEN + "|[,\n]", -1))
                .filter(item -> !item.isEmpty())
                .filter(item -> !(flag.equals(ENABLED_PLUGINS)
                        && DEFAULT_PLUGINS.matcher(item).matches()))
                .toList();
    }

    /** Takes "" for a flag that is not set. Returns empty if the two values show the change best. */
    static Optional<Difference> change(String part, String flag, String is, String should) {
        var path = part + "'s flag " + flag;
        var before = items(flag, is);
        var after = items(flag, should);
        var added = after.stream().filter(item -> !before.contains(item)).toList();
        var removed = before.stream().filter(item -> !after.contains(item)).toList();
        if (flag.equals(ENABLED_PLUGINS)) {
            var next = added.isEmpty() && removed.isEmpty() ? "the same plugins" : and("the defaults", after);
            return Optional.of(Difference.of(path, and("the defaults", before), next));
        }
        if (flag.endsWith("cipher-suites") && should.isEmpty()) {
            return Optional.of(Difference.of(path, Count.of(before.size(), "suite"), "the defaults"));
        }
        // The order can matter, and a list that keeps nothing is clearer in full.
        if (removed.size() == before.size() || (added.isEmpty() && removed.isEmpty())) {
            return Optional.empty();
        }
        var kept = Count.of(before.size() - removed.size(), "item");
        return Optional.of(Difference.of(path, and(kept, removed), and("the same " + kept, added)));
    }

    private static String and(String kept, List<String> items) {
        return items.isEmpty() ? kept : kept + " and " + String.join(", ", items);
    }
}
