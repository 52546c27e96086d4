package dev.kubeone.model.manifest;

/**
 * Controls how pre-existing host configuration that conflicts with Kubernetes is handled.
 *
 * @param firewall the action if ufw or firewalld is active
 * @param selinux the action if SELinux is enforcing
 * @param containerRuntimes whether Docker, podman and the distribution's containerd may be removed if they conflict
 *     with the containerd package
 */
public record HostPolicy(Firewall firewall, Selinux selinux, ContainerRuntimes containerRuntimes) {
    public static final HostPolicy DEFAULT = new HostPolicy(Firewall.open, Selinux.keep, ContainerRuntimes.keep);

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
