package dev.kubeone.model.manifest;

import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.Defaults;
import dev.kubeone.model.fields.Field;

/**
 * Controls how pre-existing host configuration that conflicts with Kubernetes is handled.
 *
 * @param firewall Action if ufw or firewalld is active: allow traffic from the cluster's hosts and pods, leave the firewall
 *     unchanged, or disable it until a reset.
 * @param selinux Action if SELinux is enforcing: leave it unchanged, or set it to permissive until a reset.
 * @param containerRuntimes Action if the containerd package conflicts with Docker, podman or the distribution's containerd, or if a
 *     node runs a containerd or runc that is not from a package: reject the host, or replace that runtime.
 */
@Block("host policy")
public record HostPolicy(
        @Field(or = "open") Firewall firewall,
        @Field(or = "keep") Selinux selinux,
        @Field(or = "keep") ContainerRuntimes containerRuntimes) {
    public static final HostPolicy DEFAULT = Defaults.of(HostPolicy.class);

    /** The action for an active firewall. */
    public enum Firewall {
        /** Allow traffic from the cluster's hosts and pods, and to the API server from any source. */
        open,
        /** Leave the firewall to the operator. */
        keep,
        /** Disable the firewall until a reset. */
        disable
    }

    /** The action for enforcing SELinux. */
    public enum Selinux {
        keep,
        /** Set SELinux to permissive until a reset. */
        permissive
    }

    /** The action for conflicting container runtimes. */
    public enum ContainerRuntimes {
        /** Block a plan that would remove them. */
        keep,
        replace
    }
}
