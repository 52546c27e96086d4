package dev.kubeone.client.support;

import dev.kubeone.client.run.EtcdRequests;
import dev.kubeone.client.run.RunCatalogue;
import dev.kubeone.client.run.Runs;
import dev.kubeone.client.run.TemporalRun;
import dev.kubeone.client.run.WorkerRequest;
import dev.kubeone.client.server.Server;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.health.ClusterHealth;
import dev.kubeone.model.health.HealthRequest;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.model.secret.LogMask;
import dev.kubeone.model.support.SupportAnswer;
import dev.kubeone.model.support.SupportFiles;
import dev.kubeone.model.support.SupportRequest;
import dev.kubeone.sealing.RecipientKey;
import dev.kubeone.workflows.trust.WorkflowTypes;
import io.grpc.StatusRuntimeException;
import io.temporal.client.WorkflowException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/** Collects the parts of a support bundle in parallel. A part that fails is listed as missing, and stops no other. */
public final class SupportBundle {
    /** Each host adds about 1 MB. */
    private static final int MOST_HOSTS = 20;

    private static final int MOST_RUNS = 500;

    private static final Duration FINDINGS_WITHIN = Duration.ofMinutes(4);

    private final Server server;
    private final RunRequest request;
    private final KubeOneCluster manifest;
    private final RecipientKey key = RecipientKey.generate();

    /** @param request a plan-only request with the cluster's manifest */
    public SupportBundle(Server server, RunRequest request) {
        this.server = server;
        this.request = request;
        this.manifest = request.manifest();
    }

    /**
     * @param runId the run to include, or "" for the latest
     * @param hosts whose logs are included
     */
    public SupportFiles collect(String runId, List<HostConfig> hosts) {
        var parts = new LinkedHashMap<String, Supplier<SupportFiles>>();
        parts.put("run.json", () -> run(runId));
        parts.put(
                "runs.json",
                () -> BundleJson.file(
                        "runs.json",
                        new RunCatalogue(server)
                                .runsOf(manifest.name())
                                .limit(MOST_RUNS)
                                .toList()));
        parts.put("findings.json", this::findings);
        parts.put("health.json", this::health);
        parts.put("etcd.json", () -> BundleJson.file("etcd.json", new EtcdRequests(server, manifest).status()));
        hosts.stream()
                .limit(MOST_HOSTS)
                .map(HostConfig::displayName)
                .forEach(host -> parts.put(SupportFiles.directoryOf(host), () -> logs(host, "")));
        if (hosts.size() > MOST_HOSTS) {
            var why = (hosts.size() - MOST_HOSTS) + " hosts exceed the limit of " + MOST_HOSTS
                    + "; select them with --hosts";
            parts.put("hosts/", () -> SupportFiles.lacking("hosts/", why));
        }
        return inParallel(parts);
    }

    private static SupportFiles inParallel(Map<String, Supplier<SupportFiles>> parts) {
        var threads = Executors.newFixedThreadPool(parts.size());
        try {
            var started = parts.entrySet().stream()
                    .map(part ->
                            CompletableFuture.supplyAsync(() -> orMissing(part.getKey(), part.getValue()), threads))
                    .toList();
            return started.stream()
                    .map(CompletableFuture::join)
                    .reduce(SupportFiles::and)
                    .orElseThrow();
        } finally {
            threads.shutdownNow();
        }
    }

    private static SupportFiles orMissing(String path, Supplier<SupportFiles> part) {
        try {
            return part.get();
        } catch (OperatorException e) {
            return SupportFiles.lacking(path, LogMask.applied(e.failure().why()));
        } catch (WorkflowException | StatusRuntimeException e) {
            return SupportFiles.lacking(
                    path, LogMask.applied("the request to the Temporal server failed: " + e.getMessage()));
        }
    }

    private SupportFiles run(String runId) {
        var runs = new Runs(server);
        var run = runs.run(runs.find(manifest.name(), runId));
        var snapshot = run.awaitSnapshot();
        var status = snapshot.answer();
        if (status == null) {
            return SupportFiles.lacking("run.json", snapshot.silence());
        }
        return BundleJson.file("run.json", status)
                .and(BundleJson.file("retries.json", run.retries()))
                .and(plan("plan.json", run))
                .and(orMissing("steps/", () -> logs("", status.runId())));
    }

    private SupportFiles findings() {
        var runs = new Runs(server);
        var run = runs.run(runs.start(RunKind.RECONCILE, request));
        run.rest(FINDINGS_WITHIN);
        return plan("findings.json", run);
    }

    private static SupportFiles plan(String path, TemporalRun run) {
        return run.plan().map(plan -> BundleJson.file(path, plan)).orElseGet(() -> {
            var why = run.snapshot().status().map(RunStatus::failure).map(Failure::sentence);
            return SupportFiles.lacking(path, LogMask.applied(why.orElse("no worker has returned a plan")));
        });
    }

    private SupportFiles health() {
        var health = WorkerRequest.start(
                server, WorkflowTypes.HEALTH, "check health", manifest.name(), new HealthRequest(manifest));
        return BundleJson.file("health.json", health.result(ClusterHealth.class));
    }

    private SupportFiles logs(String host, String runId) {
        var part = new SupportRequest(manifest, host, runId, key.publicKeyset());
        var answer = WorkerRequest.start(server, WorkflowTypes.SUPPORT, "collect logs", manifest.name(), part)
                .result(SupportAnswer.class);
        return SupportFiles.unpacked(key.opener().open(answer.sealed(), manifest.name()));
    }
}
