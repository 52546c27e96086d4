package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/**
 * A validation rule that spans several values of a manifest.
 *
 * <p>Rules also run on manifests with values that could not be parsed. Such values are empty, and {@link
 * Findings#unread} identifies them. A rule reports every violation at the path of the value to change.
 */
public interface Rule {
    /** Describes the rule in one sentence for the reference. */
    String sentence();

    /**
     * Returns the path patterns of the fields that the rule covers, such as {@code controlPlane.hosts[].isLeader}.
     * Violations are reported at or below one of these fields, or at the enclosing block if the field is missing.
     */
    List<String> fields();

    void check(KubeOneCluster cluster, Findings findings);
}
