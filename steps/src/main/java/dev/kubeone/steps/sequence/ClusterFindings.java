package dev.kubeone.steps.sequence;

import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.facts.Symptom;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.Finding;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.run.LeftBehind;
import dev.kubeone.steps.adoption.Ownership;
import dev.kubeone.steps.drain.UncordonNode;
import dev.kubeone.steps.etcd.EtcdCluster;
import dev.kubeone.steps.etcd.EtcdHealthy;
import dev.kubeone.steps.etcd.EtcdQuorum;
import dev.kubeone.steps.etcd.space.EtcdQuota;
import dev.kubeone.steps.index.HostChecks;
import dev.kubeone.steps.nodes.IdentityGuards;
import dev.kubeone.steps.nodes.NodesReady;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import dev.kubeone.steps.repair.Repair;
import dev.kubeone.steps.services.ServicesCheck;
import dev.kubeone.steps.versions.PendingUpgrade;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds problems that require an operator's decision, and suggests a safe action for each. */
public final class ClusterFindings {
    /** Taints that the node controller sets from the conditions that the kubelet reports. */
    private static final Pattern PRESSURE = Pattern.compile("node\\.kubernetes\\.io/(disk|memory|pid)-pressure");

    private static final String ADOPTION = "adoption";

    /** The ID of the finding for a cluster that is not adopted yet. */
    public static final String NOT_ADOPTED = PlannedStep.CLUSTER + "/" + ADOPTION;

    private final ClusterView view;
    private final LeavingHosts leaving;
    private final Repair repair;
    private final List<Finding> findings = new ArrayList<>();

    private ClusterFindings(ClusterView view) {
        this.view = view;
        this.leaving = new LeavingHosts(view);
        this.repair = new Repair(view);
    }

    public static List<Finding> of(ClusterView view) {
        var cluster = new ClusterFindings(view);
        var quorum = EtcdQuorum.problem(view);
        quorum.ifPresent(
                problem -> cluster.found("quorum", DriftKind.etcd, PlannedStep.CLUSTER, problem.why(), problem.next()));
        EtcdQuota.nearlyFull(view)
                .ifPresent(problem -> cluster.found(
                        "etcd-quota", DriftKind.etcd, PlannedStep.CLUSTER, problem.why(), problem.next()));
        view.servingHosts().forEach(cluster::host);
        if (view.facts().api().reachable()) {
            view.servingHosts().stream().filter(HostView::member).forEach(cluster::node);
            view.servingHosts().stream().filter(HostView::member).forEach(cluster::cordon);
            view.controlPlanes().stream().filter(HostView::member).forEach(cluster::etcd);
            view.unlisted().nodes().forEach(cluster::unknown);
            view.facts().api().symptoms().forEach(cluster::symptom);
        } else {
            var problem = quorum.isPresent()
                    ? new String[] {"it depends on etcd", "repair etcd first"}
                    : view.facts().api().problem().split(" → ", 2);
            cluster.found(
                    "api",
                    DriftKind.nodes,
                    PlannedStep.CLUSTER,
                    "the Kubernetes API is unavailable, so labels and addons were not checked: " + problem[0],
                    problem.length == 2 ? problem[1] : "repair the control plane first");
        }
        return FindingCauses.grouped(view, cluster.findings);
    }

    public static Finding notAdopted(ClusterView view) {
        var cluster = new ClusterFindings(view);
        var problem = Ownership.notAdopted(view);
        cluster.found(ADOPTION, DriftKind.hosts, PlannedStep.CLUSTER, problem.why(), problem.next());
        return cluster.findings.get(0);
    }

    private void host(HostView host) {
        var facts = host.facts();
        if (!facts.reachable()) {
            found(
                    FindingCauses.SILENT,
                    DriftKind.hosts,
                    host.name(),
                    facts.whyUnobserved(),
                    facts.silence().next());
        } else if (!host.member()) {
            found(
                    "member",
                    DriftKind.hosts,
                    host.name(),
                    host.nodeOfBefore()
                            .map(node ->
                                    "the host has lost its installation, but the cluster still has its node " + node)
                            .orElse("the host is in the manifest but is not a node of the cluster"),
                    "run kubeone-client apply to join it");
        }
        if (host.member()) {
            repair.problem(host).ifPresent(problem -> found("repair", DriftKind.hosts, host, problem));
        }
        HostChecks.ALL.forEach(
                check -> check.findings(view, host, (id, problem) -> found(id, check.drift(), host, problem)));
        facts.checks().stream()
                .filter(fact -> fact.is(CheckFact.UNKNOWN) || fact.is(CheckFact.INCOMPLETE))
                .forEach(fact -> found(
                        Finding.UNCHECKED + fact.value(0).replaceAll("\\W+", "-"),
                        DriftKind.system,
                        host,
                        Problem.unknown(fact.value(0), fact.value(1))));
        if (host.ready()
                && repair.problem(host).isEmpty()
                && ServicesCheck.SERVICES.of(host).dnsPacketsLost().isPresent()) {
            host.previousAddresses()
                    .ifPresent(known -> found(
                            "address",
                            DriftKind.nodes,
                            host.name(),
                            "its pods are unreachable because its node has the address " + known + ", but the host has "
                                    + host.config().privateAddress(),
                            IdentityGuards.MovedNodes.FIX));
        }
    }

    private void node(HostView host) {
        if (host.node() == null) {
            // A feature's step registers the node again, or reports it as drift, unless the host was renamed.
            if (host.renamed()) {
                found(
                        "node",
                        DriftKind.nodes,
                        host.name(),
                        "its Node object " + host.nodeName() + " is missing, and the host was renamed to "
                                + host.facts().cluster().registersAs(),
                        "restore the hostname, then run kubeone-client apply to register the node again");
            }
        } else if (!host.node().ready()) {
            found(Finding.NOT_READY, DriftKind.nodes, host, NodesReady.why(host));
        } else {
            host.node().taints().stream()
                    .map(taint -> PRESSURE.matcher(taint.key()))
                    .filter(Matcher::matches)
                    .forEach(lacks -> found(
                            "pressure/" + lacks.group(1),
                            DriftKind.nodes,
                            host.name(),
                            "the node is under " + lacks.group(1)
                                    + " pressure, so its kubelet evicts pods and rejects new ones",
                            "free resources on the host; for details run: kubectl describe node " + host.nodeName()));
        }
    }

    /** An unfinished upgrade has its own finding, and its completion uncordons the node. */
    private void cordon(HostView host) {
        if (UncordonNode.cordonedByUs(host) && PendingUpgrade.of(view, host).isEmpty()) {
            found(
                    "cordoned",
                    DriftKind.nodes,
                    host.name(),
                    "a run has cordoned the node and has not uncordoned it",
                    "run " + LeftBehind.returnToService(List.of(host.name())));
        }
    }

    private void etcd(HostView host) {
        // Deleting a Node also deletes the mirror pod that represents its etcd member.
        if (host.node() != null && !EtcdCluster.runsOn(view, host)) {
            var whole = view.controlPlanes().size();
            found(
                    "etcd",
                    DriftKind.etcd,
                    host.name(),
                    "its etcd member is not running or not ready",
                    EtcdHealthy.SEE_LOG + "; a cluster of " + whole + " members tolerates the loss of "
                            + (whole - 1) / 2);
        }
    }

    private void unknown(NodeFacts node) {
        var why = leaving.whyStays(node);
        if (why.isPresent()) {
            found(
                    "unknown/" + node.name(),
                    DriftKind.nodes,
                    PlannedStep.CLUSTER,
                    "node " + node.name() + " matches no host in the manifest"
                            + why.get().why(),
                    why.get().next());
        }
    }

    private void symptom(Symptom symptom) {
        found(symptom.id(), DriftKind.system, PlannedStep.CLUSTER, symptom.what(), symptom.next());
    }

    private void found(String what, DriftKind kind, HostView host, Problem problem) {
        found(what, kind, host.name(), problem.why(), problem.next());
    }

    private void found(String what, DriftKind kind, String host, String sentence, String next) {
        var id = host + "/" + what;
        var differences = List.of(Difference.because(sentence));
        findings.add(Finding.of(id, kind, host, differences, next, FindingTimes.since(view, id)));
    }
}
