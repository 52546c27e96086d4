package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.Features;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** The issuer URL is required to verify tokens. */
final class OpenIdIssuerGiven implements Rule {
    private static final String PATH = "features.openidConnect";

    @Override
    public String sentence() {
        return "`features.openidConnect` requires `config.issuerUrl`.";
    }

    @Override
    public List<String> fields() {
        return List.of("features.openidConnect.enable", "features.openidConnect.config.issuerUrl");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        Features.OpenIdConnect openid = cluster.features().openidConnect();
        if (openid.enable() && openid.config().issuerUrl().isEmpty() && !findings.unreadWithin(PATH)) {
            findings.problem(PATH, "requires config.issuerUrl", "Example: https://login.example.com");
        }
    }
}
