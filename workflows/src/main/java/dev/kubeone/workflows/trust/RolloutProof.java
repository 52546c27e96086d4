package dev.kubeone.workflows.trust;

import dev.kubeone.model.fleet.FleetRequest;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.workflows.contract.Names;
import java.util.List;
import java.util.stream.Stream;

/**
 * The signed start of a rollout. Each site verifies it against its own allowed signers, for its own clusters, so sites share no
 * key. A rollout can last for weeks, so its signer is authorized again for every activity and run.
 *
 * @param proof has been verified against the start
 */
record RolloutProof(FleetRequest request, Proof proof) {
    /** @throws NotProvenException unless a rollout may have this input on this queue */
    static void requireValid(FleetRequest request, String workflow, RunStart start) {
        if (request.kind().needsAdmin()) {
            throw new NotProvenException("a rollout cannot start a " + Names.workflowType(request.kind()));
        }
        if (!request.planOnly() && !workflow.equals(Names.rollout(request.name()))) {
            throw new NotProvenException("the rollout must have the ID " + Names.rollout(request.name()));
        }
        if (!request.site().equals(Names.siteOf(start.taskQueue()))) {
            throw new NotProvenException("the rollout is not for task queue " + start.taskQueue());
        }
    }

    /** The names that the start, and every decision, must be permitted. */
    static List<String> names(FleetRequest request) {
        return Stream.concat(
                        Stream.of(request.name()),
                        request.clusters().stream()
                                .map(cluster -> cluster.manifest().name()))
                .toList();
    }

    /** Returns what must be permitted before any part of the rollout is accepted at a site. */
    static Reach reach(FleetRequest request, String site) {
        return Reach.named(site.equals(request.site()) ? names(request) : List.of());
    }

    /** @throws NotProvenException unless the signer may now change all the clusters at the site */
    void requireAuthorized(String site, Signatures signatures) {
        signatures.about(reach(request, site)).requireAllowed(proof.namespace(), proof.signature());
        request.clusters().stream()
                .filter(cluster -> cluster.manifest().site().equals(site))
                .forEach(cluster -> signatures
                        .about(Reach.of(request.run(cluster, true)))
                        .requireAllowed(proof.namespace(), proof.signature()));
    }

    /** @throws NotProvenException unless this is one of the runs that were signed */
    void requireOwn(String workflow, RunStart child) {
        if (!child.type().equals(Names.workflowType(request.kind()))) {
            throw new NotProvenException("the rollout is not allowed to start a " + child.type());
        }
        var run = child.input(RunRequest.class);
        Reach.of(run).requireSiteOf(child.taskQueue());
        var signed = request.clusters().contains(new FleetRequest.Cluster(run.manifest(), run.files()))
                && withoutApproval(run.options()).equals(withoutApproval(request.options()));
        var locked = run.planOnly() ? "" : run.manifest().name();
        if (!signed
                || (request.planOnly() && !run.planOnly())
                || !Names.clusterOfWorkflow(workflow).equals(locked)) {
            throw new NotProvenException("the run is not among those of the signed rollout");
        }
    }

    /** A rollout adds to each run's options what was approved in that cluster's plan, which the signed start cannot contain. */
    private static RunOptions withoutApproval(RunOptions options) {
        return options.approving(List.of(), null, List.of());
    }
}
