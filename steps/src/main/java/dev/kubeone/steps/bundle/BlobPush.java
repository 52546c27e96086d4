package dev.kubeone.steps.bundle;

import dev.kubeone.hosts.Command;
import dev.kubeone.manifests.bundle.Blob;
import dev.kubeone.manifests.bundle.BundleFile;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.FileFault;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.ScriptReport;
import dev.kubeone.steps.step.StepContext;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Streams blobs from the bundle to a step's host, which verifies them. An attempt continues where the previous one stopped. */
final class BlobPush {
    /** The limit of one attempt, in which a link of 10 Mbit/s carries 18 GB. */
    static final int LIMIT_SECONDS = 4 * 3600;

    static final Script SCRIPT = Script.file("bundle/receive-blobs.sh").with("bundle/stock.sh");

    private static final long NANOS_BETWEEN_REPORTS = Duration.ofSeconds(3).toNanos();

    private final StepContext context;
    private final BundleFile bundle;
    private long total;
    private long sent;
    private long reportedAt;

    BlobPush(StepContext context, BundleFile bundle) {
        this.context = context;
        this.bundle = bundle;
    }

    private record Rest(Blob blob, long offset) {}

    /** Pushes the blobs that the host lacks, then runs the job that uses them. */
    StepResult push(List<Blob> blobs, Supplier<StepResult> job) {
        var stock = HostStock.read(context.session(), blobs, List.of(), List.of());
        var missing = blobs.stream()
                .distinct()
                .filter(blob -> !stock.complete().contains(blob.hex()))
                .map(blob ->
                        new Rest(blob, Math.min(blob.size(), stock.received().getOrDefault(blob.hex(), 0L))))
                .toList();
        total = missing.stream()
                .mapToLong(rest -> rest.blob().size() - rest.offset())
                .sum();
        var present = Blob.total(blobs) - total;
        if (!missing.isEmpty()) {
            context.progress()
                    .line("pushing " + Blob.megabytes(total)
                            + (present > 0 ? "; the host already has " + Blob.megabytes(present) : ""));
            upload(missing);
            context.progress().line("the host has verified what it received");
        }
        var result = job.get();
        return new StepResult(
                result.changed(), Blob.megabytes(total) + " pushed; " + result.message(), result.hostMs());
    }

    private void upload(List<Rest> missing) {
        var list = missing.stream()
                .map(rest -> rest.blob().hex() + " " + rest.blob().size() + " " + rest.offset())
                .collect(Collectors.joining("\n"));
        var command =
                new Command("receive-blobs", SCRIPT.text(), Map.of("BLOBS", list), Duration.ofSeconds(LIMIT_SECONDS));
        reportedAt = context.progress().time().nanos();
        var result = context.session().upload(command, sink -> missing.forEach(rest -> send(rest, sink)));
        if (!result.succeeded()) {
            var step = context.input().step();
            throw new OperatorException(ScriptReport.failure(step.title(), step.host(), result));
        }
    }

    private void send(Rest rest, OutputStream sink) {
        var buffer = new byte[1 << 16];
        try (var in = bundle.stream(rest.blob(), rest.offset())) {
            for (var read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                sink.write(buffer, 0, read);
                sent += read;
                report();
            }
        } catch (IOException e) {
            // The session replaces this failure if the connection caused it.
            throw FailureKind.RUNTIME.error(
                    "read the bundle", "", FileFault.why(e), "check the bundle's file on the worker, then retry", e);
        }
    }

    private void report() {
        var now = context.progress().time().nanos();
        if (now - reportedAt > NANOS_BETWEEN_REPORTS) {
            reportedAt = now;
            // Clients show a step's output only while it reports a wait.
            context.progress()
                    .line("kubeone: still waiting for the transfer: " + Blob.megabytes(sent) + " of "
                            + Blob.megabytes(total) + " pushed");
        }
    }
}
