package dev.kubeone.worker.rehearsal;

import dev.kubeone.activities.backup.EncryptedBackups;
import dev.kubeone.activities.notices.Notices;
import dev.kubeone.activities.observe.ObservationActivitiesImpl;
import dev.kubeone.activities.run.RunLogs;
import dev.kubeone.activities.run.StepActivity;
import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.facts.SafetyFacts.BudgetFacts;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.UpgradeGates;
import dev.kubeone.model.messages.RehearsalOrder;
import dev.kubeone.model.messages.RehearsalRequest;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.messages.WorkerFacts;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.rehearsal.Rehearsal;
import dev.kubeone.simulation.JobTimes;
import dev.kubeone.simulation.SimulatedWorld;
import dev.kubeone.steps.addons.objects.Components;
import dev.kubeone.steps.hosts.HostAddresses;
import dev.kubeone.steps.observe.HostObserver;
import dev.kubeone.steps.plan.Subjects;
import dev.kubeone.steps.secrets.Secrets;
import dev.kubeone.steps.step.StepClock;
import dev.kubeone.steps.step.StepServices;
import dev.kubeone.steps.step.WebProbe;
import dev.kubeone.workflows.connection.WorkerSetup;
import dev.kubeone.workflows.contract.Names;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.worker.WorkerFactory;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One run against simulated hosts, from setting up the initial cluster to the final report. */
final class RehearsedRun {
    private static final String ASSUMED = "assumed/budget";

    private final RehearsalOrder order;
    private final RehearsalRequest request;
    private final Secrets secrets;
    private final Components components;
    private final Path directory;
    private final InitialState beginning;

    /** @param directory the rehearsal's temporary directory */
    RehearsedRun(RehearsalOrder order, Secrets secrets, Components components, Path directory) {
        this.order = order;
        this.request = order.request();
        this.secrets = secrets;
        this.components = components;
        this.directory = directory;
        this.beginning = new InitialState(order);
    }

    Rehearsal rehearsal() {
        var startsAt = request.startsAtMs() > 0 ? Instant.ofEpochMilli(request.startsAtMs()) : Instant.now();
        makeCluster(startsAt);
        try (var server = RehearsalServer.startingAt(startsAt.toEpochMilli())) {
            var world = new SimulatedWorld(directory.resolve("simulated"), server, usual());
            hold(world);
            var factory = worker(server, world);
            try {
                factory.start();
                return walk(server, world);
            } finally {
                factory.shutdownNow();
                factory.awaitTermination(1, TimeUnit.SECONDS);
            }
        }
    }

    private JobTimes usual() {
        var subjects = new Subjects(request.run().manifest());
        var times = request.times();
        return (job, host) -> times.of(job, subjects.of(host));
    }

    private void makeCluster(Instant startsAt) {
        if (beginning.version().isPresent()) {
            var cluster = new StartingCluster(
                    beginning.installed(), request.run().files(), secrets, components, directory, startsAt);
            cluster.install();
            beginning.moveOn(cluster);
        }
    }

    /** Assumes that an exhausted disruption budget remains exhausted on the first worker to be drained. */
    private void hold(SimulatedWorld world) {
        for (var name : request.held()) {
            world.changes().holdPods(HostAddresses.of(worker(name)), ASSUMED);
        }
        var workers = workers();
        if (beginning.observed() && !workers.isEmpty()) {
            order.facts().api().safety().budgets().stream()
                    .filter(budget -> budget.expected() > 0 && budget.allowed() == 0)
                    .map(BudgetFacts::name)
                    .findFirst()
                    .ifPresent(name -> world.changes().holdPods(HostAddresses.of(workers.get(0)), name));
        }
    }

    /** Returns the static workers that the run can drain, which include those that it removes. */
    private List<HostConfig> workers() {
        return (request.run().options().removeHosts()
                        ? initial()
                        : request.run().manifest())
                .staticWorkers()
                .hosts();
    }

    private KubeOneCluster initial() {
        return beginning.version().isPresent()
                ? beginning.installed()
                : request.run().manifest();
    }

    private HostConfig worker(String name) {
        return workers().stream()
                .filter(host -> host.displayName().equals(name))
                .findFirst()
                .orElseThrow(() -> FailureKind.USAGE.error(
                        "simulate a blocked drain on " + name,
                        "",
                        "the manifest has no static worker with that name",
                        "specify a host from staticWorkers.hosts"));
    }

    private WorkerFactory worker(RehearsalServer server, SimulatedWorld world) {
        var begun = new AtomicBoolean();
        var catalog = OsCatalog.shipped();
        var services = new StepServices(
                world.hosts(), world.apis(), EncryptedBackups.in(directory), secrets, assumedWeb(), components);
        var look = new RecordedObservation(
                new ObservationActivitiesImpl(
                        WorkerFacts.silent(true, "", ""),
                        new HostObserver(world.hosts(), catalog, new StepClock(server)),
                        services,
                        catalog,
                        Notices.NONE),
                beginning.observed() ? Optional.of(order.facts()) : Optional.empty(),
                begun);
        var steps = new StepActivity(services, new RunLogs(directory.resolve("runs")), server);
        return WorkerSetup.newFactory(
                server.client(),
                Names.TASK_QUEUE,
                Optional.empty(),
                List.of(new WithoutHeartbeats()),
                look,
                new TimedSteps(steps, server, request.times(), begun));
    }

    /** A rehearsal sends no external requests. Every URL returns the status that its gate expects. */
    private WebProbe assumedWeb() {
        var expected = request.run().manifest().upgrade().gates().http().stream()
                .collect(Collectors.toMap(
                        check -> URI.create(check.url()), UpgradeGates.Http::expectStatus, (first, second) -> first));
        return (url, service, api) ->
                Objects.requireNonNull(expected.get(url), () -> "no gate in the manifest checks " + url);
    }

    private Rehearsal walk(RehearsalServer server, SimulatedWorld world) {
        var manifest = request.run().manifest();
        var run = start(server);
        var person = new SimulatedOperator(run, manifest, server, host -> repair(world, host));
        var status = person.toTheEnd();
        var plan = run.query("plan", Plan.class);
        return new Report(manifest, plan, status).rehearsal(beginning, order.facts(), person.questions());
    }

    private void repair(SimulatedWorld world, String name) {
        Stream.concat(request.run().manifest().hosts().stream(), workers().stream())
                .filter(host -> host.displayName().equals(name))
                .findFirst()
                .ifPresent(host -> world.changes().repair(HostAddresses.of(host)));
    }

    private WorkflowStub start(RehearsalServer server) {
        var asked = request.run();
        var stub = server.client()
                .newUntypedWorkflowStub(
                        Names.workflowType(request.kind()),
                        WorkflowOptions.newBuilder()
                                .setWorkflowId(
                                        Names.clusterWorkflow(asked.manifest().name()))
                                .setTaskQueue(Names.TASK_QUEUE)
                                .build());
        stub.start(new RunRequest(asked.manifest(), asked.files(), false, false, asked.requestedBy(), asked.options()));
        return stub;
    }
}
