package dev.kubeone.steps.kubernetes;

import dev.kubeone.model.manifest.Taint;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Identifies the taints that kubeone may remove: those from a manifest, which are recorded on the node, and kubeadm's
 * control plane taint. Taints from users and controllers are preserved.
 */
public final class ManagedTaints {
    /** Node annotation that lists the manifest's taints as comma-separated "key:effect" pairs. */
    public static final String ANNOTATION = "kubeone.io/taints";

    private static final Set<String> ROLES =
            Set.of("node-role.kubernetes.io/control-plane", "node-role.kubernetes.io/master");

    private final Set<String> remembered;

    /** @param annotations the node's annotations before any change */
    public ManagedTaints(Map<String, String> annotations) {
        remembered =
                Stream.of(annotations.getOrDefault(ANNOTATION, "").split(",")).collect(Collectors.toSet());
    }

    /** Returns the annotation value for these taints, or "" for none. */
    public static String record(List<Taint> wanted) {
        return wanted.stream()
                .filter(taint -> !ROLES.contains(taint.key()))
                .map(ManagedTaints::identity)
                .distinct()
                .sorted()
                .collect(Collectors.joining(","));
    }

    /** Returns the node's taints with obsolete managed taints removed and the desired ones added. */
    public List<Taint> merged(List<Taint> seen, List<Taint> wanted) {
        var asWanted = wanted.stream()
                .collect(Collectors.toMap(ManagedTaints::identity, taint -> taint, (first, second) -> first));
        var merged = new ArrayList<Taint>();
        for (var taint : seen) {
            var own = asWanted.remove(identity(taint));
            if (own != null) {
                merged.add(own);
            } else if (!ours(taint)) {
                merged.add(taint);
            }
        }
        wanted.stream()
                .filter(taint -> asWanted.remove(identity(taint)) != null)
                .forEach(merged::add);
        return merged;
    }

    private boolean ours(Taint taint) {
        return ROLES.contains(taint.key()) || remembered.contains(identity(taint));
    }

    /** The key and effect identify a taint on a node. */
    public static String identity(Taint taint) {
        return taint.key() + ":" + taint.effect();
    }
}
