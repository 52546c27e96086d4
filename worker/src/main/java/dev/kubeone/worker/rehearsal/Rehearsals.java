package dev.kubeone.worker.rehearsal;

import dev.kubeone.activities.run.Heartbeats;
import dev.kubeone.manifests.bundle.BundleFile;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.RehearsalOrder;
import dev.kubeone.model.messages.RehearsalRequest;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.rehearsal.Rehearsal;
import dev.kubeone.steps.addons.objects.Components;
import dev.kubeone.steps.secrets.Secrets;
import dev.kubeone.workflows.contract.FailureCodec;
import dev.kubeone.workflows.contract.RehearseActivities;
import io.temporal.activity.Activity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;

/**
 * Runs each rehearsal in a temporary directory, using only simulated hosts.
 *
 * @param directory the parent of the temporary directories
 * @param secrets resolves secret references; an unresolvable reference also stops a rehearsal
 * @param components renders the objects of components
 */
public record Rehearsals(Path directory, Secrets secrets, Components components) implements RehearseActivities {
    @Override
    @SuppressWarnings("try") // heartbeats are held, not used
    public Rehearsal rehearse(RehearsalOrder order) {
        var own = newDirectory();
        try (var alive = Heartbeats.of(Activity.getExecutionContext(), () -> "rehearsing")) {
            return new RehearsedRun(simulable(order), secrets, components, own).rehearsal();
        } catch (OperatorException e) {
            throw FailureCodec.encode(e.failure(), null);
        } finally {
            remove(own);
        }
    }

    static RehearsalOrder simulable(RehearsalOrder order) {
        return usesBundle(order) ? order : withoutBundle(order);
    }

    /** Simulated hosts download instead if the bundle is not there or lacks their system, or the release that they start with. */
    private static boolean usesBundle(RehearsalOrder order) {
        var bundle = order.request().run().manifest().packageSources().bundle();
        if (bundle == null || bundle.digest().isEmpty() || !Files.exists(Path.of(bundle.file()))) {
            return false;
        }
        var contents = BundleFile.pinned(bundle.file(), bundle.digest()).contents();
        return contents.systems().contains("debian-bookworm")
                && contents.architectures().contains("amd64")
                && new InitialState(order).version().stream().allMatch(contents.versions()::contains);
    }

    private static RehearsalOrder withoutBundle(RehearsalOrder order) {
        var request = order.request();
        var run = request.run();
        var manifest = run.manifest().toBuilder()
                .packageSources(run.manifest().packageSources().with(null))
                .build();
        var changed = new RunRequest(
                manifest, run.files(), run.autoApprove(), run.planOnly(), run.requestedBy(), run.options());
        return new RehearsalOrder(
                new RehearsalRequest(
                        request.kind(), changed, request.from(), request.startsAtMs(), request.held(), request.usual()),
                order.facts());
    }

    private Path newDirectory() {
        try {
            return Files.createTempDirectory(Files.createDirectories(directory), "rehearsal-");
        } catch (IOException e) {
            throw new UncheckedIOException("could not create a rehearsal directory in " + directory, e);
        }
    }

    private static void remove(Path directory) {
        try (var all = Files.walk(directory)) {
            for (var path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(path);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("could not remove the rehearsal directory " + directory, e);
        }
    }
}
