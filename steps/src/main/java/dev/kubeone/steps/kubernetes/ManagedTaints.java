package dev.kubeone.steps.kubernetes;

import dev.kubeone.model.manifest.Taint;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which taints of a node are ours to take away: those that a manifest gave it, which the node remembers, and that of
 * control planes, which kubeadm sets for us. All others belong to a person or a controller and stay.
 */
public final class ManagedTaints {
    /** Annotation of a node with the taints that the manifest gave it: "key:effect", separated by commas. */
    public static final String ANNOTATION = "kubeone.io/taints";

    private static final Set<String> ROLES =
            Set.of("node-role.kubernetes.io/control-plane", "node-role.kubernetes.io/master");

    private final Set<String> remembered;

    /** @param annotations of the node, as they were before anything is changed */
    public ManagedTaints(Map<String, String> annotations) {
        remembered =
                Stream.of(annotations.getOrDefault(ANNOTATION, "").split(",")).collect(Collectors.toSet());
    }

    /** What the node must remember of a manifest's taints; "" for nothing. */
    public static String record(List<Taint> wanted) {
        return wanted.stream()
                .filter(taint -> !ROLES.contains(taint.key()))
                .map(ManagedTaints::identity)
                .distinct()
                .sorted()
                .collect(Collectors.joining(","));
    }

    /** What a node should have: its taints without those of ours that are no longer wanted, and the wanted ones. */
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

    /** No node has two taints of the same key and effect. */
    public static String identity(Taint taint) {
        return taint.key() + ":" + taint.effect();
    }
}
