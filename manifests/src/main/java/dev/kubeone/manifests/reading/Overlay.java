package dev.kubeone.manifests.reading;

import dev.kubeone.manifests.credentials.CredentialsMerge;
import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.manifests.terraform.TerraformFile;
import dev.kubeone.manifests.terraform.TerraformMerge;
import dev.kubeone.model.manifest.CloudProvider;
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

    Node over(Node manifest, Diagnostics diagnostics) {
        Node merged = TerraformMerge.merged(manifest, terraform, CloudProvider.NAMES, diagnostics);
        return CredentialsMerge.merged(node.map(only -> only.over(merged)).orElse(merged), credentials, diagnostics);
    }
}
