package dev.kubeone.steps.workloads;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.steps.kubernetes.pods.Workload;
import dev.kubeone.steps.kubernetes.pods.Workloads;
import dev.kubeone.steps.plan.Fault;
import dev.kubeone.steps.plan.Problem;
import dev.kubeone.steps.step.StepContext;
import dev.kubeone.steps.step.StepTime;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Explains why a workload gate keeps failing, from the pods of the workloads and the hosts of their nodes. */
final class OutageDiagnosis {
    private static final Duration FIRST_AFTER = Duration.ofSeconds(15);
    private static final Duration INTERVAL = Duration.ofSeconds(20);

    /** Hosts that do not respond can take this long. The gate must still report its result before its attempt times out. */
    private static final Duration LONGEST = Duration.ofMinutes(3);

    private static final int MOST = 3;

    private final StepContext context;
    private final StepTime time;
    private final Instant lastAt;
    private final Map<String, Problem> problems = new LinkedHashMap<>();
    private Instant nextAt;
    private String ofPod = "";

    OutageDiagnosis(StepContext context, Duration limit) {
        this.context = context;
        this.time = context.progress().time();
        this.nextAt = time.now().plus(FIRST_AFTER);
        this.lastAt = time.now().plus(limit).minus(LONGEST);
    }

    /** Returns a suffix for the gate's message, or "". */
    String of(List<Workload> broken, Workloads workloads) {
        if (!time.now().isBefore(nextAt) && time.now().isBefore(lastAt)) {
            refresh(broken.stream().limit(MOST).map(workloads::outage).toList());
            nextAt = time.now().plus(INTERVAL);
        }
        var text = new StringBuilder();
        problems.forEach((host, problem) -> text.append("; found on " + host + ": " + problem.why()));
        return text + ofPod;
    }

    /** Adds the remedies of the faults that the failure names. */
    Failure advised(Failure failure) {
        var next = new StringBuilder();
        problems.forEach((host, problem) -> {
            if (failure.why().contains(problem.why())) {
                next.append(host + ": " + problem.next() + "; ");
            }
        });
        return next.isEmpty()
                ? failure
                : new Failure(failure.kind(), failure.what(), failure.where(), failure.why(), next + "then retry");
    }

    private void refresh(List<Workloads.Outage> outages) {
        ofPod = outages.stream()
                .filter(outage -> !outage.why().isEmpty())
                .findFirst()
                .map(outage -> "; pod " + outage.why())
                .orElse("");
        var nodes = outages.stream().flatMap(outage -> outage.nodes().stream()).toList();
        var hosts = Stream.concat(context.input().workers().stream(), context.input().controlPlanes().stream())
                .filter(host -> nodes.stream().anyMatch(host::isCalled))
                .limit(MOST)
                .toList();
        problems.clear();
        for (var host : hosts) {
            var faults = context.faults(host);
            if (!faults.isEmpty()) {
                problems.put(host.displayName(), Fault.combined(faults));
            }
        }
    }
}
