package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** The API server refuses to start with both a configuration file and OpenID Connect flags. */
final class OneAuthenticationSource implements Rule {
    private static final String PATH = "features.authenticationConfiguration";

    @Override
    public String sentence() {
        return "`features.authenticationConfiguration` requires `configFilePath` and excludes `features.openidConnect`.";
    }

    @Override
    public List<String> fields() {
        return List.of(PATH + ".enable", PATH + ".configFilePath");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        var feature = cluster.features().authenticationConfiguration();
        if (!feature.enable() || findings.unreadWithin(PATH)) {
            return;
        }
        if (feature.configFilePath().isEmpty()) {
            findings.problem(PATH, "requires configFilePath", "Set it to an AuthenticationConfiguration");
        }
        if (cluster.features().openidConnect().enable()) {
            findings.problem(
                    PATH, "cannot be combined with features.openidConnect", "Move the provider to the file's jwt list");
        }
    }
}
