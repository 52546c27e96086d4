package dev.kubeone.manifests.terraform;

import java.nio.charset.StandardCharsets;

/**
 * Unparsed Terraform or OpenTofu JSON: a state file, or the output of {@code terraform output -json} or {@code
 * terraform show -json}. The content may contain secrets and is never displayed.
 */
public final class TerraformFile {
    /** Represents the absence of Terraform output. */
    public static final TerraformFile NONE = new TerraformFile("", new byte[0]);

    /** Supplies a name, and a host if the manifest has none, for commands that may run before Terraform has. */
    public static final TerraformFile PLACEHOLDER =
            new TerraformFile("placeholder hosts", """
            {"kubeone_hosts": {"value": {"control_plane":
                {"cluster_name": "example", "public_address": ["host.invalid"], "ipv6_addresses": [["100::1"]], "ssh_user": "root"}}}}
            """.getBytes(StandardCharsets.UTF_8));

    private final String name;
    private final byte[] content;

    /** @param name the file name used in messages */
    public TerraformFile(String name, byte[] content) {
        this.name = name;
        this.content = content.clone();
    }

    public String name() {
        return name;
    }

    /** Returns whether Terraform output was provided. */
    public boolean given() {
        return !name.isEmpty();
    }

    byte[] content() {
        return content.clone();
    }

    @Override
    public String toString() {
        return name;
    }
}
