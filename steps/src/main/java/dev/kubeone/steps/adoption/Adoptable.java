package dev.kubeone.steps.adoption;

import static dev.kubeone.steps.adoption.AdoptionCheck.ADOPTION;

import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.network.IpAddress;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.apiserver.Encryption;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that the manifest describes the cluster that is to be adopted, and that later runs can manage it. Other guards
 * compare node names, the API endpoint and the subnets.
 */
final class Adoptable implements Guard {
    private static final String UNSUPPORTED = "install a new cluster and move the workloads";
    private static final String GENERATED_KEY = "/etc/kubernetes/encryption-providers/encryption-providers.yaml";

    @Override
    public List<Blocker> blockers(ClusterView view) {
        if (!Ownership.isForeign(view)) {
            return List.of();
        }
        var api = view.facts().api();
        if (!api.reachable()) {
            var why = api.problem().isEmpty()
                    ? "no control plane host has /etc/kubernetes/admin.conf"
                    : api.problem().split(" → ", 2)[0];
            return List.of(blocker(
                    "",
                    "the cluster cannot be adopted while its API is unavailable: " + why,
                    Ownership.renewal(view)
                            .orElse("check controlPlane.hosts, or repair the cluster with the tool that created it")));
        }
        var ofHosts = view.servingHosts().stream()
                .filter(host -> host.facts().cluster().any())
                .flatMap(host -> host(view, host).map(problem -> blocker(host.name(), problem)));
        return Stream.concat(cluster(view).map(problem -> blocker("", problem)), ofHosts)
                .toList();
    }

    private static Stream<Problem> cluster(ClusterView view) {
        var unlisted = view.unlisted().nodes().stream()
                .filter(NodeFacts::controlPlane)
                .map(node -> new Problem(
                        "the control plane node " + node.name() + " is not in the manifest",
                        "add it to controlPlane.hosts"));
        // A built-in pod network would overwrite, or run beside, one that was installed from other manifests.
        var network = view.manifest().clusterNetwork().cni().named().stream()
                .filter(name -> !name.equals("external"))
                .filter(name -> !Ownership.isKubeOnes(view)
                        && !view.facts().api().components().contains(name))
                .map(name -> new Problem(
                        "the manifest would deploy " + name + ", but the cluster has its own pod network",
                        "set clusterNetwork.cni to external: {}"));
        return Stream.concat(unlisted, network);
    }

    private static Stream<Problem> host(ClusterView view, HostView host) {
        return Ownership.otherCa(view, host)
                .or(() -> membership(host))
                .map(Stream::of)
                .orElseGet(() -> Stream.concat(
                        node(view, host).stream(), host.controlPlane() ? controlPlane(view, host) : Stream.of()));
    }

    private static Optional<Problem> membership(HostView host) {
        var node = host.node();
        if (node == null) {
            return Problem.of(
                    "the cluster has no node named " + host.nodeName(),
                    "remove the host from the manifest, or restore its node: systemctl restart kubelet");
        }
        var controlPlane = host.facts().cluster().staticPods().contains("kube-apiserver");
        return controlPlane == host.controlPlane()
                ? Optional.empty()
                : Problem.of(
                        controlPlane
                                ? "the host runs a control plane, but the manifest lists it as a worker"
                                : "the host runs no API server, but the manifest lists it as a control plane",
                        "move it to " + (controlPlane ? "controlPlane.hosts" : "staticWorkers.hosts"));
    }

    private static List<Problem> node(ClusterView view, HostView host) {
        var facts = ADOPTION.of(host);
        var problems = new ArrayList<Problem>();
        facts.otherRuntime()
                .ifPresent(socket -> problems.add(new Problem(
                        "the kubelet uses the container runtime at " + socket + ", but only containerd is supported",
                        "migrate the node to containerd first")));
        if (facts.cgroupfs()) {
            problems.add(new Problem(
                    "the node uses the cgroupfs driver, and a change to systemd would break its running pods",
                    "drain the node and migrate the kubelet and containerd to the systemd cgroup driver first"));
        }
        facts.domain()
                .filter(domain ->
                        !domain.equals(view.manifest().clusterNetwork().serviceDomainName()))
                .ifPresent(domain -> problems.add(differs("DNS domain", domain, "clusterNetwork.serviceDomainName")));
        return problems;
    }

    private static Stream<Problem> controlPlane(ClusterView view, HostView host) {
        var cluster = host.facts().cluster();
        var etcd = cluster.staticPods().contains("etcd") && cluster.etcdData()
                ? Stream.<Problem>of()
                : Stream.of(new Problem(
                        "the host runs no etcd member with data; external etcd is not supported", UNSUPPORTED));
        var server = ADOPTION.of(host).apiServer().stream().flatMap(seen -> apiServer(view, host, seen).stream());
        return Stream.of(etcd, server, encryption(view, host).stream()).flatMap(problems -> problems);
    }

    private static List<Problem> apiServer(ClusterView view, HostView host, AdoptionCheck.ApiServer seen) {
        var problems = new ArrayList<Problem>();
        var address = IpAddress.parse(host.config().privateAddress());
        if (address.isPresent() && !address.equals(IpAddress.parse(seen.address()))) {
            problems.add(differs("advertised address", seen.address(), "the host's privateAddress"));
        }
        if (!seen.port().equals("6443")) {
            problems.add(new Problem(
                    "the API server listens on port " + seen.port() + ", but only 6443 is supported", UNSUPPORTED));
        }
        var registry = view.manifest().registryConfiguration().overwriteRegistry();
        if (!seen.registry().equals(registry.isEmpty() ? "registry.k8s.io" : registry)) {
            problems.add(differs("image registry", seen.registry(), "registryConfiguration.overwriteRegistry"));
        }
        return problems;
    }

    /** An API server without the running configuration could not read the existing Secrets. */
    private static Optional<Problem> encryption(ClusterView view, HostView host) {
        var file = host.facts().components().apiServerFlags().get(Encryption.FLAG);
        var wanted = view.manifest().features().encryptionProviders();
        if (file != null && !wanted.enable()) {
            return Problem.of(
                    "Secrets are encrypted with " + file + ", but encryption is not enabled in the manifest",
                    "set features.encryptionProviders.enable: true, which keeps that configuration");
        }
        return GENERATED_KEY.equals(file)
                        && !wanted.customEncryptionConfiguration().isEmpty()
                ? Problem.of(
                        "Secrets are encrypted with the key that KubeOne generated, but the manifest has a custom configuration",
                        "remove features.encryptionProviders.customEncryptionConfiguration for the adoption")
                : Optional.empty();
    }

    private static Problem differs(String what, String is, String field) {
        return new Problem(
                "the " + what + " is " + is + ", which differs from the manifest", "set " + field + " to " + is);
    }
}
