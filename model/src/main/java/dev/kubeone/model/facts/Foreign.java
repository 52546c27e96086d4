package dev.kubeone.model.facts;

/**
 * Something on a host that is not ours and matters to a node, or that a node needs and the host lacks. What is done about it
 * is told in the plan; the rules stand in docs/existing-hosts.md.
 *
 * @param what its name: a file, a package, a unit, a device
 * @param detail what else has to be known of it, by its kind; or ""
 */
public record Foreign(Kind kind, String what, String detail) {
    public Foreign {
        detail = detail == null ? "" : detail;
    }

    /** Of what kind it is. */
    public enum Kind {
        /** A file with a package source; its detail is "address suite". */
        SOURCE,
        /** Why the package manager cannot read its sources. */
        SOURCES_BROKEN,
        /** A package that is removed when containerd's is installed. */
        RUNTIME,
        /** A firewall that is active. */
        FIREWALL,
        /** The mode of SELinux, where it is enforcing. */
        SELINUX,
        /** A proxy that all services of the host are told to use, without its password; its detail is what is reached without. */
        PROXY,
        /** A device that is swapped to; its detail names the services that make swap. */
        SWAP,
        /** A flag of the kubelet; its detail is the file. */
        KUBELET_FLAG,
        /** Why a node's kubelet does not run, or ends again and again, in its own words; "" where it says nothing. */
        KUBELET,
        /** Who a kubelet is to the API, where that is not its node. */
        KUBELET_USER,
        /** A configuration of a pod network on a host that is no node. */
        CNI,
        /** Interfaces of pod networks on a host that is no node. */
        INTERFACES,
        /** A file that the kubelet of an earlier node has left on a host that is none. */
        EARLIER_KUBELET,
        /** A program or a systemd unit that comes before the one of the package with the same name. */
        HIDING,
        /** A network or an address in the cluster's networks that the host has a route to; its detail is the device. */
        ROUTE,
        /** A name server on the host's own loopback, which pods do not reach, or "" for none at all; its detail is the file. */
        NAME_SERVER,
        /** Packages of a node that the package manager is told never to install; its detail is the file that says so. */
        PINNED,
        /** What a package depends on and the host lacks, with which the package manager installs nothing. */
        UNMET,
        /** A step of another run that works on the host just now; its detail is since when. */
        JOB,
        /** A port of a node that a program listens on already: its detail, with its process id. */
        LISTENER,
        /** A network of Services that the host has no route to. */
        UNROUTED,
        /** The file of host names, where it does not name localhost. */
        NO_LOCALHOST,
        /** A kernel module that a node needs and the host has not; its detail is the remedy, or "" if all modules are gone. */
        NO_MODULE,
        /** The setting that switches IPv6 off, where the cluster has IPv6 networks. */
        NO_IPV6,
        /** Where the disk of images is mounted, if the kubelet takes no pods with so little left; its detail says how much of what. */
        FULL_DISK,
        /** Where a disk of a node is mounted on which containers leave notes, if it has no room for them; its detail is what is left. */
        NO_ROOM,
        /** Where a disk is mounted that nodes write to and that takes no writes. */
        READ_ONLY,
        /** A program of the pod network that is missing, or its configuration; its detail is what names it. */
        NO_PLUGIN,
        /** A folder whose programs cannot run, since it is mounted noexec; its detail is the mount. */
        NO_EXEC,
        /** containerd's configuration file, where somebody else has written it. */
        CONTAINERD_FILE,
        /** A registry's hosts.toml that somebody else has written, on a host that is no node. */
        REGISTRY_FILE,
        /** A program that keeps its containers in the containerd that the node will use: Docker. */
        SHARES_CONTAINERD,
        /** A runtime or a folder that somebody has set in containerd's configuration; its detail is the file. */
        CONTAINERD,
        /** The API endpoint, where an API server answers there before the cluster has one. */
        ANSWERED,
        /** The API endpoint, where a host that is no node cannot connect to it; its detail is why. */
        NOBODY,
        /** The API endpoint, where something else than an API server answers there; its detail is what that does. */
        NOT_THE_API,
        /** The host's address in the manifest, where no interface has it; its detail is those that they have. */
        NOT_OWN_ADDRESS,
        /** A name server or gateway of the host whose address may lie in the cluster's networks; its detail is which of them. */
        NEIGHBOUR,
        /** A rule or a policy with which the host does not forward packets. */
        NO_FORWARDING,
        /** A systemd drop-in of the kubelet or containerd on a host that is no node; its detail names what it sets. */
        DROP_IN,
        /** The file of a static pod that is not the control plane's, on a host that is no node. */
        OTHER_STATIC_POD,
        /** A part of the control plane that has a manifest and no process; its detail is its last error. */
        STOPPED,
        /** A file that the kubelet reads as a static pod which another file describes already: its detail. */
        STATIC_POD,
        /** A file in etcd's folder that is not etcd's. */
        ETCD_FILE,
        /** An alarm that the host's member of etcd knows of: NOSPACE, CORRUPT. */
        ETCD_ALARM,
        /** The address of a member of etcd that never started. */
        ETCD_GHOST,
        /** A key or certificate of the cluster's authorities that is missing; its detail is the static pod that reads it. */
        MISSING_KEY,
        /** A certificate of the control plane that another authority than the cluster's has signed. */
        OTHER_AUTHORITY,
        /** The address of the pods' bridge where it is outside of the node's range; its detail is that range. */
        POD_RANGE,
        /** The pod network that lacks routes between this node and others; there may be no other node. */
        NO_POD_ROUTES,
        /** A pod, with its namespace, that has another network than the cluster's; its detail is that network. */
        POD_APART,
        /** The API endpoint, where a node's kubelet does not reach it; its detail is why. */
        NO_API,
        /** The address of the API among the Services, where a node does not reach it; its detail is why. */
        NO_SERVICES,
        /** The same where kube-proxy runs on the node, and its rules were read and lack that address. */
        NO_RULES,
        /** The address of the API among the Services, where only pods of a node do not reach it; its detail is why. */
        PODS_REFUSED,
        /** The address of DNS among the Services, where a node misses answers of some of its pods. */
        PACKETS_LOST,
        /** The public key with which the API server checks the tokens of pods, where they were signed with another one. */
        TOKEN_KEY,
        /** An address that the host takes the API endpoint for, or "" where it knows none. */
        ENDPOINT,
        /** The API server's address, where sshd refuses to forward connections to it. */
        FORWARDING,
        /** A port of a node that a rule of iptables closes to all other hosts; its detail is the rule. */
        FILTER,
        /**
         * A port of a node that other hosts cannot connect to; its detail tells who, and how it ended. Without a port: why it
         * is not known whether they can.
         */
        CLOSED,
        /** A file with a kernel setting that we need; its detail is "name=value". */
        SETTING,
        /** A check whose probe failed or timed out; its detail is the reason. It never leads to a repair. */
        UNKNOWN
    }
}
