package dev.kubeone.model.manifest.reading;

import dev.kubeone.model.credentials.CredentialsMerge;
import dev.kubeone.model.manifest.CloudProvider;
import dev.kubeone.model.schema.Findings;
import dev.kubeone.model.terraform.TerraformFile;
import dev.kubeone.model.terraform.TerraformMerge;
import java.util.Map;
import java.util.Optional;
import org.yaml.snakeyaml.nodes.Node;

/** Values merged into a manifest before validation: first the Terraform output, then the single node, then the credentials file. */
record Overlay(TerraformFile terraform, Map<String, String> credentials, Optional<SingleNode> node) {
    static final Overlay NONE = new Overlay(TerraformFile.NONE, Map.of());

    Overlay {
        credentials = Map.copyOf(credentials);
    }

    Overlay(TerraformFile terraform, Map<String, String> credentials) {
        this(terraform, credentials, Optional.empty());
    }

    Node over(Node manifest, Findings findings) {
        Node merged = TerraformMerge.merged(manifest, terraform, CloudProvider.NAMES, findings);
        return CredentialsMerge.merged(node.map(only -> only.over(merged)).orElse(merged), credentials, findings);
    }
}
