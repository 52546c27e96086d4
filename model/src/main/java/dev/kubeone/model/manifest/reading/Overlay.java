package dev.kubeone.model.manifest.reading;

import dev.kubeone.model.credentials.CredentialsMerge;
import dev.kubeone.model.manifest.CloudProvider;
import dev.kubeone.model.schema.Findings;
import dev.kubeone.model.terraform.TerraformFile;
import dev.kubeone.model.terraform.TerraformMerge;
import java.util.Map;
import org.yaml.snakeyaml.nodes.Node;

/** Values merged into a manifest before validation: first the Terraform output, then the credentials file. */
record Overlay(TerraformFile terraform, Map<String, String> credentials) {
    static final Overlay NONE = new Overlay(TerraformFile.NONE, Map.of());

    Overlay {
        credentials = Map.copyOf(credentials);
    }

    Node over(Node manifest, Findings findings) {
        return CredentialsMerge.merged(
                TerraformMerge.merged(manifest, terraform, CloudProvider.NAMES, findings), credentials, findings);
    }
}
