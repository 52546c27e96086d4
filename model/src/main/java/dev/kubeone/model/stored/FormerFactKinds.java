package dev.kubeone.model.stored;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The kinds of the {@code {kind, what, detail}} facts in stored histories. */
public final class FormerFactKinds {
    /** Frozen: each kind with the key of the {@code CheckFact} that replaces it. */
    public static final Map<String, String> KEYS = Stream.of("""
            SOURCE=packages.sources SOURCES_BROKEN=packages.sourcesError RUNTIME=packages.conflicts HIDING=packages.shadowing
            PINNED=packages.pins UNMET=packages.unmetDependency FIREWALL=firewall.active FILTER=firewall.filtered
            CLOSED=firewall.closed LISTENER=firewall.listeners NO_FORWARDING=firewall.forwardingRules SELINUX=os.selinuxEnforcing
            PROXY=os.proxy SWAP=os.swap JOB=os.otherJobs NO_MODULE=os.missingModules SETTING=os.sysctls KUBELET_FLAG=kubelet.flags
            KUBELET=kubelet.failure EARLIER_KUBELET=kubelet.staleFiles DROP_IN=kubelet.dropIns OTHER_STATIC_POD=kubelet.otherPods
            STOPPED=kubelet.stoppedPods STATIC_POD=kubelet.duplicatePods KUBELET_USER=pki.kubeletUser MISSING_KEY=pki.missingKeys
            OTHER_AUTHORITY=pki.untrusted TOKEN_KEY=pki.replacedTokenKey CNI=network.configs INTERFACES=network.interfaces
            ROUTE=network.routes NO_IPV6=network.ipv6Disabled NO_PLUGIN=network.missingPlugin
            NOT_OWN_ADDRESS=network.missingAddress NEIGHBOUR=network.neighbours POD_RANGE=network.wrongRange
            NO_POD_ROUTES=network.missingRoutes POD_APART=network.isolatedPods NO_API=network.apiUnreachable
            NAME_SERVER=dns.unusableServers NO_LOCALHOST=dns.withoutLocalhost UNROUTED=services.unrouted
            NO_SERVICES=services.noProxy NO_RULES=services.rulesMissing PODS_REFUSED=services.refusedToPods
            PACKETS_LOST=services.dnsPacketsLost FULL_DISK=disk.belowEviction NO_ROOM=disk.full READ_ONLY=disk.readOnly
            NO_EXEC=disk.noExec CONTAINERD_FILE=runtime.customConfig REGISTRY_FILE=runtime.registryFiles
            SHARES_CONTAINERD=runtime.sharedWith CONTAINERD=runtime.customSettings ANSWERED=endpoint.apiResponds
            NOBODY=endpoint.refused NOT_THE_API=endpoint.otherServer ENDPOINT=endpoint.addresses
            FORWARDING=endpoint.forwardingRefused ETCD_FILE=etcd.otherFiles ETCD_ALARM=etcd.alarm ETCD_GHOST=etcd.unstartedMembers
            UNKNOWN=host.unknown
            """.split("\\s+"))
            .map(pair -> pair.split("="))
            .collect(Collectors.toUnmodifiableMap(pair -> pair[0], pair -> pair[1]));

    private FormerFactKinds() {}
}
