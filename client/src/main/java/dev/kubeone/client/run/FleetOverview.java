package dev.kubeone.client.run;

import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.client.server.Server;
import dev.kubeone.model.backup.BackupStatus;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.fleet.FleetRequest;
import dev.kubeone.model.fleet.Wave;
import dev.kubeone.model.health.ClusterHealth;
import dev.kubeone.model.health.Health;
import dev.kubeone.model.health.HealthRequest;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.workflows.trust.WorkflowTypes;
import io.temporal.client.WorkflowException;
import io.temporal.client.WorkflowStub;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks the clusters of a fleet with ordinary requests, and changes nothing.
 *
 * @param options those of the plan that finds the drift
 */
public record FleetOverview(Server server, RunOptions options, String who) {
    private static final int AT_ONCE = 10;
    private static final long PLAN_MINUTES = 10;

    /** @param sealed may have to ask the cluster's site for its key */
    public record Member(KubeOneCluster manifest, Supplier<FleetRequest.Cluster> sealed) {}

    /**
     * A cluster. Times are in epoch milliseconds, and 0 if there is none or it is unknown.
     *
     * @param version of the running API server, or "" if it is unknown
     * @param endOfSupport the date for that version, or ""
     * @param drift the steps and findings that an apply would have, or null if that is unknown
     * @param verifiedBackupAtMs when the latest verified backup was taken; null if the store could not be checked
     * @param openRun its summary, or ""
     * @param problems why it is not healthy, and why something is unknown
     */
    public record Row(
            String wave,
            String cluster,
            String site,
            String version,
            String endOfSupport,
            Health health,
            @Nullable Integer drift,
            long firstCertificateExpiryMs,
            @Nullable Long verifiedBackupAtMs,
            String openRun,
            List<String> problems) {}

    public List<Row> of(List<Wave<Member>> waves) {
        var threads = Executors.newFixedThreadPool(AT_ONCE);
        try {
            var rows = waves.stream()
                    .flatMap(wave -> wave.clusters().stream()
                            .map(member -> CompletableFuture.supplyAsync(() -> row(wave.name(), member), threads)))
                    .toList();
            return rows.stream().map(CompletableFuture::join).toList();
        } catch (CompletionException failed) {
            throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
        } finally {
            threads.shutdownNow();
        }
    }

    private Row row(String wave, Member member) {
        var name = member.manifest().name();
        var problems = new ArrayList<String>();
        var sealed = attempt(problems, member.sealed());
        var health = sealed.flatMap(cluster -> attempt(
                problems,
                () -> WorkerRequest.start(
                                server,
                                WorkflowTypes.HEALTH,
                                "check health",
                                name,
                                new HealthRequest(cluster.manifest()))
                        .result(ClusterHealth.class)));
        health.map(ClusterHealth::worst)
                .filter(worst -> worst.health() != Health.HEALTHY)
                .ifPresent(worst -> problems.add(worst.reason()));
        var drift = health.flatMap(any -> sealed).flatMap(cluster -> attempt(problems, () -> drift(cluster)));
        var backups = health.map(ClusterHealth::backups);
        backups.filter(each -> !each.error().isEmpty())
                .ifPresent(each -> problems.add("could not check the backups: " + each.error()));
        var version = health.map(each -> each.api().version()).orElse("");
        return new Row(
                wave,
                name,
                member.manifest().site(),
                version,
                Optional.of(version)
                        .filter(known -> !known.isEmpty())
                        .flatMap(KubernetesReleases.bundled()::of)
                        .map(release -> release.supportedUntil().toString())
                        .orElse(""),
                health.map(ClusterHealth::health).orElse(Health.UNKNOWN),
                drift.orElse(null),
                health.stream()
                        .flatMap(each -> each.certificates().stream())
                        .mapToLong(ClusterHealth.Certificate::expiresAtMs)
                        .filter(ms -> ms > 0)
                        .min()
                        .orElse(0),
                backups.filter(each -> each.error().isEmpty())
                        .map(BackupStatus::verifiedTakenAtMs)
                        .orElse(null),
                new Runs(server).atWork(name).map(RunDescription::summary).orElse(""),
                problems);
    }

    private int drift(FleetRequest.Cluster cluster) {

        var run = new Runs(server)
                .start(RunKind.APPLY, new RunRequest(cluster.manifest(), cluster.files(), false, true, who, options));
        return server.await(() -> drift(server.client().newUntypedWorkflowStub(run.workflowId())));
    }

    private static int drift(WorkflowStub stub) {
        try {
            stub.getResult(PLAN_MINUTES, TimeUnit.MINUTES, RunStatus.class);
            var plan = stub.query("plan", Plan.class);
            return (int) plan.steps().filter(step -> !step.gate()).count()
                    + plan.findings().size()
                    + plan.quarantined().size();
        } catch (WorkflowException | TimeoutException failed) {
            throw TemporalFailures.explain("check for drift", "", failed);
        }
    }

    private static <T> Optional<T> attempt(List<String> problems, Supplier<T> request) {
        try {
            return Optional.of(request.get());
        } catch (OperatorException failed) {
            problems.add("could not " + failed.failure().what() + ": "
                    + failed.failure().why());
            return Optional.empty();
        }
    }
}
