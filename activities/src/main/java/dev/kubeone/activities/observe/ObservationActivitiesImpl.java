package dev.kubeone.activities.observe;

import dev.kubeone.activities.notices.Notices;
import dev.kubeone.activities.record.KnownClusters;
import dev.kubeone.activities.record.RecordInspection;
import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.content.UserContent;
import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.ClosedPorts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.ApiRequest;
import dev.kubeone.model.messages.ConnectionsRequest;
import dev.kubeone.model.messages.FileBundle;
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
import dev.kubeone.model.plan.RunKind.Facts;
import dev.kubeone.sealing.Sealer;
import dev.kubeone.steps.addons.objects.Components;
import dev.kubeone.steps.adoption.Ownership;
import dev.kubeone.steps.kubernetes.ClusterApis;
import dev.kubeone.steps.machines.MachineCommands;
import dev.kubeone.steps.machines.MachineObserver;
import dev.kubeone.steps.observe.HostObserver;
import dev.kubeone.steps.observe.Inspections;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.DesiredCluster;
import dev.kubeone.steps.planner.Planner;
import dev.kubeone.steps.secrets.Secrets;
import dev.kubeone.steps.sequence.ClusterFindings;
import dev.kubeone.steps.step.StepServices;
import dev.kubeone.workflows.contract.FailureCodec;
import dev.kubeone.workflows.contract.ObservationActivities;
import io.temporal.activity.Activity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The activities that observe and plan. */
public final class ObservationActivitiesImpl implements ObservationActivities {
    private static final Logger LOG = LoggerFactory.getLogger(ObservationActivitiesImpl.class);

    /** Failures that are unrelated to the API, such as invalid templates or missing parameters. */
    private static final Set<FailureKind> REQUEST_ERRORS = Set.of(FailureKind.MANIFEST, FailureKind.CREDENTIALS);

    private final WorkerFacts worker;
    private final HostObserver observer;
    private final ClusterApis apis;
    private final OsCatalog catalog;
    private final Notices notices;
    private final Secrets secrets;
    private final Components components;
    private final StepServices services;
    private final Optional<RecordInspection> records;

    /** For rehearsals, whose plans ignore the cluster's record and lock. */
    public ObservationActivitiesImpl(
            WorkerFacts worker, HostObserver observer, StepServices services, OsCatalog catalog, Notices notices) {
        this(worker, observer, services, catalog, notices, Optional.empty());
    }

    /**
     * Creates the activities.
     *
     * @param services provides access to clusters and to the secrets used in comparisons
     * @param notices the receiver of findings
     */
    public ObservationActivitiesImpl(
            WorkerFacts worker,
            HostObserver observer,
            StepServices services,
            OsCatalog catalog,
            Notices notices,
            Optional<RecordInspection> records) {
        this.records = records;
        this.worker = worker;
        this.observer = observer;
        this.apis = services.apis();
        this.secrets = services.secrets();
        this.components = services.components();
        this.services = services;
        this.catalog = catalog;
        this.notices = notices;
    }

    @Override
    public WorkerFacts observeWorker() {
        return worker;
    }

    @Override
    public HostFacts observeHost(HostRequest request) {
        return observer.observe(request.manifest(), request.host(), secrets);
    }

    @Override
    public ClosedPorts observeConnections(ConnectionsRequest request) {
        return observer.connections().observe(request);
    }

    @Override
    public ApiFacts observeApi(ApiRequest request) {
        var content = opened(request.manifest(), request.files());
        return observeOpened(request.with(content.manifest(), content.files()));
    }

    private UserContent opened(KubeOneCluster manifest, @Nullable FileBundle files) {
        try {
            return secrets.opened(manifest, files == null ? FileBundle.EMPTY : files);
        } catch (OperatorException e) {
            throw FailureCodec.encode(e.failure(), e);
        }
    }

    private ApiFacts observeOpened(ApiRequest request) {
        var foreign = Ownership.isForeign(request.manifest().controlPlane().hosts().stream()
                .flatMap(host -> facts(request, host))
                .toList());
        var own = request.manifest().controlPlane().hosts().stream()
                .filter(host -> request.hosts().isEmpty()
                        || facts(request, host)
                                .map(HostFacts::cluster)
                                .anyMatch(cluster -> cluster.adminConf() && (cluster.complete() || foreign)))
                .limit(request.hosts().isEmpty() ? 1 : Long.MAX_VALUE)
                .toList();
        var holders = own.isEmpty() ? request.formerControlPlanes() : own;
        // These runs expect the API to be down and do not need it, so they do not wait for its timeouts.
        var expectedDown = request.kind().rescuesEtcd()
                && request.hosts().stream().noneMatch(host -> host.cluster().apiHealthy());
        if (holders.isEmpty() || expectedDown) {
            return ApiFacts.NONE;
        }
        try (var api = apis.connect(healthyFirst(holders, request))) {
            var machines = new MachineObserver(api, request.manifest(), secrets);
            var facts = api.facts().toBuilder()
                    .machineDeployments(machines.observe(request.kind().needs(Facts.OBJECTS)))
                    .providerResources(
                            request.kind().removesCluster()
                                    ? api.providerResources().list()
                                    : List.of())
                    .build();
            return new ClusterInspection(api, facts, request, observer, services).complete(holders, foreign);
        } catch (OperatorException e) {
            if (REQUEST_ERRORS.contains(e.failure().kind())) {
                throw FailureCodec.encode(e.failure(), e);
            }
            // An unavailable API is reported as a fact, which a guard evaluates.
            var down = ApiFacts.NONE.toBuilder().problem(e.failure().sentence()).build();
            return request.needs(Facts.SAFETY) ? down.with(observer.safety().withoutApi(holders)) : down;
        }
    }

    private static Stream<HostFacts> facts(ApiRequest request, HostConfig host) {
        return request.hosts().stream().filter(facts -> facts.host().equals(host.displayName()));
    }

    /** Orders healthy API servers first, so that one failed server does not fail the observation. */
    private static List<HostConfig> healthyFirst(List<HostConfig> controlPlanes, ApiRequest request) {
        var healthy = request.hosts().stream()
                .filter(facts -> facts.cluster().apiHealthy())
                .map(HostFacts::host)
                .toList();
        return controlPlanes.stream()
                .sorted(Comparator.comparing(host -> !healthy.contains(host.displayName())))
                .toList();
    }

    @Override
    public FormerHosts findFormerHosts(KubeOneCluster manifest) {
        return records.map(known -> known.formerHosts(manifest)).orElse(FormerHosts.NONE);
    }

    @Override
    public Plan plan(PlanRequest request) {
        var opened = opened(request.manifest(), request.files());
        try {
            var desired = new DesiredCluster(opened.manifest(), components, opened.files(), request.options())
                    .resolvedWith(secrets);
            var observed = ClusterView.of(desired, request.facts(), catalog);
            var view = Optional.ofNullable(request.requester())
                    .flatMap(requester -> records.map(known -> known.addedTo(observed, request.kind(), requester)))
                    .orElse(observed);
            return AppliedManifest.addedTo(
                    Planner.plan(request.kind(), Inspections.added(request.kind(), view, services)), request, secrets);
        } catch (OperatorException e) {
            throw FailureCodec.encode(e.failure(), e);
        }
    }

    @Override
    public void rememberFindings(FindingsRequest request) {
        // Nothing is written to a cluster before its adoption.
        if (request.findings().stream().anyMatch(finding -> finding.id().equals(ClusterFindings.NOT_ADOPTED))) {
            return;
        }
        try (var api = apis.connect(request.manifest().controlPlane().hosts())) {
            new FindingStore(api, notices)
                    .remember(request.manifest().name(), request.findings(), System.currentTimeMillis());
        } catch (OperatorException e) {
            // An unavailable API is itself a finding, but its first-seen time cannot be recorded.
            LOG.info("Could not record findings: {}", e.getMessage());
        }
    }

    @Override
    public void recordManifest(ManifestRecord record) {
        try (var api = apis.connect(record.controlPlanes())) {
            AppliedManifest.write(api, record.digest());
        } catch (OperatorException e) {
            // The run may be about to repair the API. It tries again after its last step.
            LOG.warn("Could not record the applied manifest: {}", e.getMessage());
        }
    }

    @Override
    public void tell(RunNotice notice) {
        try {
            notices.run(notice);
        } catch (IOException e) {
            throw FailureCodec.encode(
                    new Failure(
                            FailureKind.RUNTIME,
                            "notify \"" + notice.event() + "\"",
                            "",
                            "the webhook did not accept it: " + e.getMessage(),
                            "check KUBEONE_WEBHOOK_URL on the worker"),
                    null);
        }
    }

    @Override
    public MachinesAnswer machines(MachinesRequest request) {
        var what = "reach the Kubernetes API";
        var listed = request.manifest().controlPlane().hosts();
        try (var api = apis.connect(clusters().on(request.manifest(), what, hosts -> hosts.confirmed(what, listed)))) {
            return new MachineCommands(api.machines())
                    .answer(request, Activity.getExecutionContext().getInfo().getWorkflowRunId());
        } catch (OperatorException e) {
            throw FailureCodec.encode(e.failure(), e);
        }
    }

    private KnownClusters clusters() {
        return records.orElseThrow(() -> new IllegalStateException("a rehearsal has no requests outside its run"))
                .clusters();
    }

    @Override
    public KubeconfigAnswer readKubeconfig(KubeconfigRequest request) {
        try {
            var what = "read the admin kubeconfig";
            var listed = request.manifest().controlPlane().hosts();
            var kubeconfig = clusters()
                    .on(
                            request.manifest(),
                            what,
                            hosts -> hosts.first(what, listed, host -> apis.kubeconfig(List.of(host))));
            return new KubeconfigAnswer(Sealer.seal(
                    request.publicKeyset(),
                    kubeconfig.reveal().getBytes(StandardCharsets.UTF_8),
                    request.manifest().name()));
        } catch (OperatorException e) {
            throw FailureCodec.encode(e.failure(), e);
        }
    }
}
