package dev.kubeone.simulation;

import dev.kubeone.steps.kubernetes.pods.GateJobs;
import dev.kubeone.steps.kubernetes.pods.KubernetesJobRun;
import dev.kubeone.steps.kubernetes.pods.KubernetesJobRun.State;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Simulates Kubernetes Jobs. Every CronJob exists, and its Jobs finish after a delay. */
record SimulatedJobs(SimulatedApiStore store) implements GateJobs {
    private static final Duration TAKES = Duration.ofSeconds(6);
    private static final int MOST = 100;

    /** @param why the failure message, or "" */
    record Started(long atMs, String why) {}

    /** By namespace and name. */
    record Jobs(Map<String, Started> jobs) {
        static final Jobs NONE = new Jobs(Map.of());

        Jobs {
            jobs = Map.copyOf(jobs);
        }

        Jobs with(String key, Started job) {
            var more = new TreeMap<>(jobs);
            more.putIfAbsent(key, job);
            return new Jobs(more);
        }
    }

    /** Like the real implementation, uses the first name in a series whose Job has not failed. */
    @Override
    public KubernetesJobRun start(String namespace, String cronJob, String name) {
        for (var n = 1; n <= MOST; n++) {
            var own = name + "-" + n;
            make(
                    namespace + "/" + own,
                    store.world().clusterFaults().failing().get("job " + namespace + "/" + cronJob));
            var run = find(namespace, own);
            if (run.state() != State.FAILED) {
                return run;
            }
        }
        throw new IllegalStateException(MOST + " Jobs " + name + " have failed");
    }

    @Override
    public KubernetesJobRun startHook(String namespace, String cronJob, String name, Map<String, String> variables) {
        return start(namespace, cronJob, name);
    }

    @Override
    public void delete(String namespace, String name) {
        var home = home();
        new DirectoryLock(home).locked(() -> {
            var others = new TreeMap<>(read().jobs());
            others.remove(namespace + "/" + name);
            StateDirectory.write(home.resolve("jobs.json"), new Jobs(others));
            return name;
        });
    }

    @Override
    public KubernetesJobRun find(String namespace, String name) {
        var job = read().jobs().get(namespace + "/" + name);
        if (job == null) {
            return new KubernetesJobRun(name, State.FAILED, "it was deleted");
        }
        if (store.nowMs() < job.atMs() + store.world().clock().scaledMs(TAKES)) {
            return new KubernetesJobRun(name, State.RUNNING, "1 pod running");
        }
        return new KubernetesJobRun(name, job.why().isEmpty() ? State.SUCCEEDED : State.FAILED, job.why());
    }

    private void make(String key, Faults.@Nullable Failing fault) {
        var home = home();
        var job = new Started(store.nowMs(), fault == null ? "" : fault.text());
        new DirectoryLock(home).locked(() -> {
            StateDirectory.write(home.resolve("jobs.json"), read().with(key, job));
            return key;
        });
    }

    private Jobs read() {
        return StateDirectory.read(home().resolve("jobs.json"), Jobs.class).orElse(Jobs.NONE);
    }

    private Path home() {
        return store.world().directory().cluster(store.cluster().name());
    }
}
