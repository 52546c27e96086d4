package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.DisplayValue;
import dev.kubeone.model.schema.Findings;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** A duplicate name in a certificate is most likely a mistake. */
final class DistinctAlternativeNames implements Rule {
    private static final String PATH = "apiEndpoint.alternativeNames";

    @Override
    public String sentence() {
        return "Entries in `apiEndpoint.alternativeNames` must be unique.";
    }

    @Override
    public List<String> fields() {
        return List.of("apiEndpoint.alternativeNames");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        Set<String> seen = new HashSet<>();
        List<String> names = cluster.apiEndpoint().alternativeNames();
        for (int i = 0; i < names.size(); i++) {
            if (!names.get(i).isEmpty() && !seen.add(names.get(i).toLowerCase(Locale.ROOT))) {
                findings.problem(
                        PATH + "[" + i + "]",
                        DisplayValue.quoted(names.get(i)) + " is a duplicate",
                        "Remove one of them");
            }
        }
    }
}
