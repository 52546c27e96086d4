package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.HelmRelease;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** A username without a password, or the reverse, is most likely a mistake. */
final class HelmAuthComplete implements Rule {
    @Override
    public String sentence() {
        return "The `auth` of a Helm release requires both `username` and `password`.";
    }

    @Override
    public List<String> fields() {
        return List.of("helmReleases[].auth.username", "helmReleases[].auth.password");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        for (int i = 0; i < cluster.helmReleases().size(); i++) {
            HelmRelease.HelmAuth auth = cluster.helmReleases().get(i).auth();
            String path = "helmReleases[" + i + "].auth";
            boolean half =
                    auth != null && auth.username().isEmpty() != auth.password().isEmpty();
            if (half && !findings.unreadWithin(path)) {
                findings.problem(path, "username and password must be set together", "Set both or neither");
            }
        }
    }
}
