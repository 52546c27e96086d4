package dev.kubeone.manifests.rules;

import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * A validation rule that spans several values of a manifest.
 *
 * <p>Rules also run on manifests with values that could not be parsed. Such values are empty, and {@link
 * Diagnostics#unread} identifies them. A rule reports every violation at the path of the value to change.
 *
 * @param name also the directory of its test cases
 * @param sentence describes the rule for the reference
 * @param fields the path patterns that the rule covers, such as {@code controlPlane.hosts[].isLeader}. Violations are reported
 *     at or below one of these fields, or at the enclosing block if the field is missing.
 */
public record Rule(String name, String sentence, List<String> fields, BiConsumer<KubeOneCluster, Diagnostics> test) {
    public void check(KubeOneCluster cluster, Diagnostics diagnostics) {
        test.accept(cluster, diagnostics);
    }
}
