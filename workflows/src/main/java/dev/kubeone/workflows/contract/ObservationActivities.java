package dev.kubeone.workflows.contract;

import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.ClosedPorts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.ApiRequest;
import dev.kubeone.model.messages.ConnectionsRequest;
import dev.kubeone.model.messages.FindingsRequest;
import dev.kubeone.model.messages.HostRequest;
import dev.kubeone.model.messages.KubeconfigAnswer;
import dev.kubeone.model.messages.KubeconfigRequest;
import dev.kubeone.model.messages.MachinesAnswer;
import dev.kubeone.model.messages.MachinesRequest;
import dev.kubeone.model.messages.ManifestRecord;
import dev.kubeone.model.messages.PlanRequest;
import dev.kubeone.model.messages.RunNotice;
import dev.kubeone.model.messages.WorkerFacts;
import dev.kubeone.model.plan.Plan;
import io.temporal.activity.ActivityInterface;

/**
 * Activities that observe and plan, send notifications, record findings in the cluster, read the kubeconfig and handle
 * machine commands. None of them modifies a host or the state that the manifest declares.
 */
@ActivityInterface
public interface ObservationActivities {

    /** Describes the worker, including whether its hosts are real or simulated. */
    WorkerFacts observeWorker();

    /** Returns the facts of a host. An unreachable host is reported as a fact, not as a failure. */
    HostFacts observeHost(HostRequest request);

    /**
     * Returns the ports that the cluster requires but that are blocked between hosts. Temporarily listens on hosts that
     * are not yet nodes.
     */
    ClosedPorts observeConnections(ConnectionsRequest request);

    /** Returns facts from the Kubernetes API, or {@link ApiFacts#NONE} if no host is part of a cluster. */
    ApiFacts observeApi(ApiRequest request);

    /** Returns the hosts that the worker knows for the cluster, and that the manifest lacks. It contacts none of them. */
    FormerHosts findFormerHosts(KubeOneCluster manifest);

    /** Computes the plan. Failed guards appear in it as blockers. */
    Plan plan(PlanRequest request);

    /** Records findings and when they were first seen. Writes nothing if they have not changed. */
    void rememberFindings(FindingsRequest request);

    /** Records which manifest the run applies, if the Kubernetes API accepts the write. */
    void recordManifest(ManifestRecord record);

    /** Sends a notification to the worker's configured receiver. Fails if it is not accepted. */
    void tell(RunNotice notice);

    /** Returns the admin kubeconfig, encrypted for the requesting client. */
    KubeconfigAnswer readKubeconfig(KubeconfigRequest request);

    /** Applies the requested change, if any, and returns the cluster's MachineDeployments. */
    MachinesAnswer machines(MachinesRequest request);
}
