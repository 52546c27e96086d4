package dev.kubeone.workflows.contract;

import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.ClosedPorts;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.messages.ApiRequest;
import dev.kubeone.model.messages.ConnectionsRequest;
import dev.kubeone.model.messages.FindingsRequest;
import dev.kubeone.model.messages.HostRequest;
import dev.kubeone.model.messages.KubeconfigAnswer;
import dev.kubeone.model.messages.KubeconfigRequest;
import dev.kubeone.model.messages.MachinesAnswer;
import dev.kubeone.model.messages.MachinesRequest;
import dev.kubeone.model.messages.PlanRequest;
import dev.kubeone.model.messages.RunNotice;
import dev.kubeone.model.messages.WorkerFacts;
import dev.kubeone.model.plan.Plan;
import io.temporal.activity.ActivityInterface;

/**
 * Activities that observe and plan, and what a run needs beside: its notices, the memory of findings in the cluster, the
 * kubeconfig, machines that a person asks for. None of them changes a host or what the manifest wants.
 */
@ActivityInterface
public interface ObservationActivities {

    /** What kind of worker carries this out: real hosts or simulated ones. */
    WorkerFacts observeWorker();

    /** Facts of one host. A host that cannot be reached is a fact, not a failure. */
    HostFacts observeHost(HostRequest request);

    /**
     * Ports that hosts do not reach of each other and that the cluster will need. Listens on hosts that are no nodes yet
     * while it tries.
     */
    ClosedPorts observeConnections(ConnectionsRequest request);

    /** Facts of the Kubernetes API; {@link ApiFacts#NONE} where no host has a cluster. */
    ApiFacts observeApi(ApiRequest request);

    /** The plan; guards that fail are in it as blockers. */
    Plan plan(PlanRequest request);

    /** Remembers findings, and since when; writes nothing where nothing changed. */
    void rememberFindings(FindingsRequest request);

    /** Sends a notice of the run to whom the worker notifies; fails if it is not taken. */
    void tell(RunNotice notice);

    /** The admin kubeconfig, sealed for the asking client. */
    KubeconfigAnswer readKubeconfig(KubeconfigRequest request);

    /** The cluster's MachineDeployments, after the change that is asked for. */
    MachinesAnswer machines(MachinesRequest request);
}
