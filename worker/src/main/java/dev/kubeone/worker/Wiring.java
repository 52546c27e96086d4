package dev.kubeone.worker;

import dev.kubeone.activities.access.AccessActivitiesImpl;
import dev.kubeone.activities.backup.BackupActivitiesImpl;
import dev.kubeone.activities.backup.EncryptedBackups;
import dev.kubeone.activities.etcd.EtcdActivitiesImpl;
import dev.kubeone.activities.fleet.FleetActivitiesImpl;
import dev.kubeone.activities.kubernetes.TunnelledApis;
import dev.kubeone.activities.notices.Notices;
import dev.kubeone.activities.notices.Webhook;
import dev.kubeone.activities.observe.HostKeyActivitiesImpl;
import dev.kubeone.activities.observe.ObservationActivitiesImpl;
import dev.kubeone.activities.record.KnownClusters;
import dev.kubeone.activities.record.LockedSteps;
import dev.kubeone.activities.record.OpenRuns;
import dev.kubeone.activities.record.RecordActivitiesImpl;
import dev.kubeone.activities.record.RecordInspection;
import dev.kubeone.activities.record.RecordWriter;
import dev.kubeone.activities.record.RunLocks;
import dev.kubeone.activities.run.ObservationHeartbeats;
import dev.kubeone.activities.run.RunLogs;
import dev.kubeone.activities.run.StepActivity;
import dev.kubeone.activities.secrets.KeyedValues;
import dev.kubeone.activities.support.SupportActivitiesImpl;
import dev.kubeone.activities.web.DirectWeb;
import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.helm.HelmTemplates;
import dev.kubeone.helm.NativeHelm;
import dev.kubeone.hosts.FirstContact;
import dev.kubeone.hosts.Hosts;
import dev.kubeone.hosts.ssh.LocalHosts;
import dev.kubeone.hosts.ssh.SshHosts;
import dev.kubeone.hosts.ssh.SshOptions;
import dev.kubeone.model.messages.WorkerFacts;
import dev.kubeone.model.threads.Daemons;
import dev.kubeone.sealing.WorkerKey;
import dev.kubeone.simulation.SimulatedWorld;
import dev.kubeone.steps.addons.objects.Components;
import dev.kubeone.steps.kubernetes.ClusterApis;
import dev.kubeone.steps.observe.HostObserver;
import dev.kubeone.steps.plan.ManifestDigest;
import dev.kubeone.steps.secrets.ManifestKeyAccess;
import dev.kubeone.steps.secrets.Secrets;
import dev.kubeone.steps.secrets.WorkerSources;
import dev.kubeone.steps.step.StepServices;
import dev.kubeone.steps.step.StepTime;
import dev.kubeone.worker.rehearsal.Rehearsals;
import dev.kubeone.worker.traces.StepTraces;
import dev.kubeone.worker.traces.Telemetry;
import dev.kubeone.workflows.connection.RpcDeadlines;
import dev.kubeone.workflows.connection.ServerProfile;
import dev.kubeone.workflows.connection.TemporalConnection;
import dev.kubeone.workflows.connection.WorkerSetup;
import dev.kubeone.workflows.history.EarlierManifests;
import dev.kubeone.workflows.lock.RunExclusion;
import dev.kubeone.workflows.payloads.UnneededPayloads;
import dev.kubeone.workflows.schedules.ScheduleActivitiesImpl;
import dev.kubeone.workflows.tasks.SignedTasks;
import dev.kubeone.workflows.tasks.SigningStart;
import dev.kubeone.workflows.tasks.TaskCheck;
import dev.kubeone.workflows.tasks.TaskSigning;
import dev.kubeone.workflows.trust.RequestCheck;
import dev.kubeone.workflows.trust.ScheduleProofs;
import dev.kubeone.workflows.trust.Signatures;
import io.temporal.common.VersioningBehavior;
import io.temporal.common.WorkerDeploymentVersion;
import io.temporal.common.interceptors.WorkerInterceptor;
import io.temporal.worker.WorkerDeploymentOptions;
import io.temporal.worker.WorkerFactory;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/** Constructs and connects all components of the worker. */
final class Wiring implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Wiring.class);

    /** Jobs on hosts continue without the worker, so a short shutdown timeout is enough. */
    private static final long END_SECONDS = 5;

    private final TemporalConnection connection;
    private final WorkerFactory factory;
    private final StepServices services;
    private final EncryptedBackups backups;
    private final LostActivities lost;
    private final RunLocks locks;
    private final Optional<Monitoring> monitoring;
    private final ScheduledExecutorService tending = Executors.newSingleThreadScheduledExecutor(new Daemons("tending"));

    private Wiring(
            TemporalConnection connection,
            WorkerFactory factory,
            StepServices services,
            EncryptedBackups backups,
            LostActivities lost,
            RunLocks locks,
            Optional<Monitoring> monitoring) {
        this.backups = backups;
        this.locks = locks;
        this.lost = lost;
        this.connection = connection;
        this.factory = factory;
        this.services = services;
        this.monitoring = monitoring;
    }

    /** @throws dev.kubeone.model.failure.OperatorException if the Temporal server is unreachable */
    static Wiring from(WorkerConfig config, Map<String, String> environment) {
        return from(config, environment, UnaryOperator.identity());
    }

    /** @param apis replaces or wraps the access to the Kubernetes APIs */
    static Wiring from(WorkerConfig config, Map<String, String> environment, UnaryOperator<ClusterApis> apis) {
        var catalog = OsCatalog.shipped();
        var key = WorkerKey.in(config.keys());
        var server = ServerProfile.read(environment);
        var ownFiles = Stream.concat(Stream.of(config.state()), server.keyFile().stream())
                .toList();
        var secrets = Secrets.of(new KeyedValues(key), WorkerSources.of(environment, ownFiles));
        var world = config.simulated() ? simulated(config) : real(config, secrets);
        var notices = config.webhook()
                .<Notices>map(url -> new Webhook(url, config.webhookSecret()))
                .orElse(Notices.NONE);
        var components = new Components(new HelmTemplates());

        var backups = config.snapshots().backups(key);
        var services = new StepServices(
                world.hosts(), apis.apply(world.apis()), backups, secrets, new DirectWeb(), components);
        var logs = new RunLogs(config.state().resolve("runs"));
        var steps = new StepActivity(services, logs, StepTime.REAL);
        var rehearsals = new Rehearsals(config.state().resolve("rehearsals"), secrets, components);
        var monitoring = config.monitoring().map(Monitoring::new);
        var signing = Optional.of(new TaskSigning(key::codes)).filter(any -> config.localMode());
        var connection = TemporalConnection.open(
                monitoring.map(all -> all.measured(server)).orElse(server),
                RpcDeadlines.WORKER,
                Optional.empty(),
                signing);
        connection.registerRunAttributes();
        var presence = WorkerLiveness.in(config.state().resolve("workers"));
        var lost = new LostActivities(connection, config.taskQueue(), presence);
        if (!connection.isTestServer()) {
            lost.start();
        }
        Optional<Signatures> signatures =
                config.allowedSigners().map(file -> new KnownKeys(file, key, Clock.systemUTC()));
        var schedules = new ScheduleActivitiesImpl(
                connection.client(),
                new ScheduleProofs(signatures, key::codes),
                Clock.systemUTC(),
                run -> ManifestDigest.of(run.manifest(), run.files(), secrets));
        var clusterStore = config.snapshots().clusters(key, config.taskQueue());
        var clusters = new KnownClusters(
                clusterStore, new EarlierManifests(connection.client(), config.taskQueue()), world.hosts());
        var openRuns = new OpenRuns(connection.client());
        var locks = new RunLocks(world.hosts(), clusterStore, openRuns, Clock.systemUTC());
        var look = new ObservationActivitiesImpl(
                new WorkerFacts(
                        config.simulated(), Version.current(), key.publicKeyset(), notices.listened(), "", "", true),
                new HostObserver(world.hosts(), catalog),
                services,
                catalog,
                notices,
                Optional.of(new RecordInspection(clusters, openRuns, secrets, backups)));
        var runExclusion = new RunExclusion(connection.client(), RunExclusion.WAIT);
        var factory = WorkerSetup.newFactory(
                connection.client(presence.identity()),
                config.taskQueue(),
                deployment(config),
                // The first interceptor is the outermost.
                Stream.<Optional<? extends WorkerInterceptor>>of(
                                Telemetry.from(environment).map(StepTraces::new),
                                monitoring.map(Monitoring::interceptor),
                                Optional.of(requestCheck(signatures, config, connection, key)),
                                taskCheck(config, connection, key),
                                Optional.of(runExclusion),
                                Optional.of(new LockedSteps(locks)),
                                Optional.of(new ObservationHeartbeats()))
                        .<WorkerInterceptor>flatMap(Optional::stream)
                        .toList(),
                look,
                new AccessActivitiesImpl(services.hosts(), clusters, services.apis(), backups, Clock.systemUTC()),
                new FleetActivitiesImpl(connection.client(), clusters, services.apis(), Clock.systemUTC()),
                new BackupActivitiesImpl(clusters, backups, key, secrets),
                new EtcdActivitiesImpl(clusters, openRuns),
                new RecordActivitiesImpl(
                        locks,
                        clusters,
                        new RecordWriter(
                                services.hosts(),
                                clusters,
                                backups,
                                cluster -> backups.setRecipients(cluster, List.of()),
                                secrets,
                                Clock.systemUTC()),
                        presence.machine()),
                new SupportActivitiesImpl(clusters::hostsOf, logs, secrets),
                runExclusion,
                new HostKeyActivitiesImpl(world.firstContact(), config.forbidNewHostKeys()),
                rehearsals,
                schedules,
                steps);
        return new Wiring(connection, factory, services, backups, lost, locks, monitoring);
    }

    /** Starts polling and logs the task queue and server. */
    void start(WorkerConfig config) {
        factory.start();
        locks.start();
        var unusedMigration = tending.scheduleWithFixedDelay(this::migrateBackups, 0, 1, TimeUnit.DAYS);
        if (!connection.isTestServer()) {
            var unused = tending.scheduleWithFixedDelay(this::tend, 1, TimeUnit.DAYS.toMinutes(1), TimeUnit.MINUTES);
        }
        monitoring.ifPresent(all -> all.start(connection, factory, config.taskQueue(), services));
        LOG.info(
                "worker {} is polling task queue {} in namespace {} at {}{}",
                Version.current(),
                config.taskQueue(),
                connection.namespace(),
                connection.address(),
                config.simulated() ? "; its hosts are SIMULATED" : "");
        config.buildId()
                .ifPresent(build -> LOG.info(
                        "build {} receives new runs once it is the current version. To set it, run: temporal worker"
                                + " deployment set-current-version --deployment-name {} --build-id {}",
                        build,
                        config.taskQueue(),
                        build));
        NativeHelm.whyNot()
                .ifPresent(why -> LOG.warn("{}; components, addons with templates and Helm releases need it", why));
        if (config.allowedSigners().isEmpty()) {
            LOG.warn(
                    "KUBEONE_TRUST=server: request signatures are not verified; any client of the Temporal server can modify"
                            + " hosts");
        }
        if (connection.isTestServer()) {
            LOG.warn(
                    "using the in-process test server; history is lost on exit, and schedules and the Web UI are unavailable");
        }
    }

    /** Runs daily in the background, independently of runs. */
    private void tend() {
        try {
            new UnneededPayloads(connection.client(), connection.payloads()).remove(Instant.now());
        } catch (RuntimeException e) {
            LOG.warn("could not remove unused payloads; will retry in 24 hours", e);
        }
    }

    private void migrateBackups() {
        try {
            backups.migrate();
        } catch (RuntimeException e) {
            LOG.warn("could not check the store for unencrypted snapshots; will retry in 24 hours: {}", e.getMessage());
        }
    }

    @Override
    public void close() {
        tending.shutdownNow();
        factory.shutdown();
        factory.awaitTermination(END_SECONDS, TimeUnit.SECONDS);
        factory.shutdownNow();
        // The next worker releases the activities that did not finish.
        lost.close();
        locks.close();
        monitoring.ifPresent(Monitoring::close);
        services.hosts().close();
        connection.close();
    }

    private static RequestCheck requestCheck(
            Optional<Signatures> signatures, WorkerConfig config, TemporalConnection connection, WorkerKey key) {
        return signatures
                .map(known -> RequestCheck.by(
                        known,
                        new UsedNonces(config.state().resolve("requests")),
                        key::codes,
                        connection.client(),
                        config.site()))
                .orElseGet(RequestCheck::none);
    }

    /** The local server has no authentication. The test server cannot read a history from its end. */
    private static Optional<TaskCheck> taskCheck(WorkerConfig config, TemporalConnection connection, WorkerKey key) {
        if (!config.localMode() || connection.isTestServer()) {
            return Optional.empty();
        }
        var since = new SigningStart(config.keys(), config.taskQueue()).orRecord(Instant.now());
        return Optional.of(new TaskCheck(new SignedTasks(connection.client(), key::codes, since)));
    }

    private static World real(WorkerConfig config, Secrets secrets) {
        var strict = SshOptions.withKnownHosts(config.knownHosts()).with(new ManifestKeyAccess(secrets));
        // Temporal sets this key of the logging context during an activity.
        var ssh = new SshHosts(
                config.acceptNewHostKeys() ? strict.acceptingNewHostKeys() : strict,
                () -> Objects.requireNonNullElse(MDC.get("RunId"), ""));
        var hosts = new LocalHosts(ssh, config.offersOwnMachine());
        return new World(hosts, new TunnelledApis(hosts), ssh.firstContact());
    }

    private static World simulated(WorkerConfig config) {
        var world = new SimulatedWorld(config.state().resolve("simulated"), config.simulationSpeed());
        return new World(world.hosts(), world.apis(), FirstContact.NONE);
    }

    private static Optional<WorkerDeploymentOptions> deployment(WorkerConfig config) {
        return config.buildId()
                .map(build -> WorkerDeploymentOptions.newBuilder()
                        .setUseVersioning(true)
                        .setVersion(new WorkerDeploymentVersion(config.taskQueue(), build))
                        // A run finishes on the build that it started on.
                        .setDefaultVersioningBehavior(VersioningBehavior.PINNED)
                        .build());
    }

    private record World(Hosts hosts, ClusterApis apis, FirstContact firstContact) {}
}
