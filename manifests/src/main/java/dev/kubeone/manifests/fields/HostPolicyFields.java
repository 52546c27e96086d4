package dev.kubeone.manifests.fields;

import dev.kubeone.manifests.schema.Choice;
import dev.kubeone.manifests.schema.Field;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.model.manifest.HostPolicy;
import dev.kubeone.model.manifest.HostPolicy.ContainerRuntimes;
import dev.kubeone.model.manifest.HostPolicy.Firewall;
import dev.kubeone.model.manifest.HostPolicy.Selinux;
import java.util.List;

/** Fields of {@link HostPolicy}. */
final class HostPolicyFields {
    static final Field<String> FIREWALL = Field.of(
                    "firewall",
                    new Choice(List.of("open", "keep", "disable")),
                    "Action if ufw or firewalld is active: allow traffic from the cluster's hosts and pods, leave"
                            + " the firewall unchanged, or disable it until a reset.")
            .or("open");
    static final Field<String> SELINUX = Field.of(
                    "selinux",
                    new Choice(List.of("keep", "permissive")),
                    "Action if SELinux is enforcing: leave it unchanged, or set it to permissive until a reset.")
            .or("keep");
    static final Field<String> RUNTIMES = Field.of(
                    "containerRuntimes",
                    new Choice(List.of("keep", "replace")),
                    "Action if the containerd package conflicts with Docker, podman or the distribution's "
                            + "containerd, or if a node runs a containerd or runc that is not from a package: reject the host, or replace that runtime.")
            .or("keep");
    static final Shape<HostPolicy> SHAPE = Kinds.shape(
            "host policy",
            v -> new HostPolicy(
                    Firewall.valueOf(v.get(FIREWALL)),
                    Selinux.valueOf(v.get(SELINUX)),
                    ContainerRuntimes.valueOf(v.get(RUNTIMES))),
            FIREWALL,
            SELINUX,
            RUNTIMES);

    private HostPolicyFields() {}
}
