package dev.kubeone.worker.rehearsal;

import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.ClosedPorts;
import dev.kubeone.model.facts.ClusterFacts;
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
import dev.kubeone.workflows.contract.ObservationActivities;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Returns the facts of the real cluster until the first step starts, so that the plan matches that of a real run. After
 * that, returns the facts of the simulated hosts.
 * Wraps the activities of the simulation.
 *
 * @param recorded the facts of the real cluster; empty if it was not observed
 * @param begun whether a step has started
 */
record RecordedObservation(ObservationActivities models, Optional<ClusterFacts> recorded, AtomicBoolean begun)
        implements ObservationActivities {
    private Optional<ClusterFacts> record() {
        return begun.get() ? Optional.empty() : recorded;
    }

    @Override
    public WorkerFacts observeWorker() {
        return models.observeWorker();
    }

    @Override
    public HostFacts observeHost(HostRequest request) {
        return record().flatMap(facts -> facts.former()
                        .factsOf(request.host())
                        .or(() -> facts.host(request.host().displayName())))
                .orElseGet(() -> models.observeHost(request));
    }

    @Override
    public ClosedPorts observeConnections(ConnectionsRequest request) {
        // The recorded facts already include closed ports.
        return record().isPresent() ? ClosedPorts.NONE : models.observeConnections(request);
    }

    @Override
    public ApiFacts observeApi(ApiRequest request) {
        return record().map(ClusterFacts::api).orElseGet(() -> models.observeApi(request));
    }

    @Override
    public FormerHosts findFormerHosts(KubeOneCluster manifest) {
        return recorded.map(ClusterFacts::former).orElse(FormerHosts.NONE).observed(List.of());
    }

    @Override
    public Plan plan(PlanRequest request) {
        return models.plan(request);
    }

    @Override
    public void recordManifest(ManifestRecord record) {
        models.recordManifest(record);
    }

    @Override
    public void rememberFindings(FindingsRequest request) {
        models.rememberFindings(request);
    }

    @Override
    public void tell(RunNotice notice) {
        models.tell(notice);
    }

    @Override
    public KubeconfigAnswer readKubeconfig(KubeconfigRequest request) {
        return models.readKubeconfig(request);
    }

    @Override
    public MachinesAnswer machines(MachinesRequest request) {
        return models.machines(request);
    }
}
