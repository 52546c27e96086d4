package dev.kubeone.client.dialogue;

import dev.kubeone.client.images.ImageMirror;
import dev.kubeone.manifests.images.ImageCopy;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Copies the images of a cluster to a registry and reports the result for each image. */
public final class MirrorImagesDialogue {
    private final Screen screen;

    public MirrorImagesDialogue(Screen screen) {
        this.screen = screen;
    }

    public enum Outcome {
        copied,
        present,
        failed,
        planned
    }

    /**
     * The result for one image.
     *
     * @param problem why the image was not copied and how to fix that, or ""
     */
    public record Mirrored(String from, String to, Outcome outcome, String problem) {
        String line() {
            return switch (outcome) {
                case copied -> "copied " + to;
                case present -> "already present " + to;
                case failed -> "failed " + problem;
                case planned -> from + " -> " + to;
            };
        }
    }

    /** Prints the images that would be copied. */
    public int plan(List<ImageCopy> copies) {
        var planned = copies.stream()
                .map(copy -> new Mirrored(copy.from(), copy.to(), Outcome.planned, ""))
                .toList();
        screen.answer(planned, planned.stream().map(Mirrored::line).toList());
        return 0;
    }

    /**
     * Copies the images.
     *
     * @param atOnce the number of parallel copies
     * @return 0 on success, the exit code of the first failure if all copies failed, or the code for partial success
     */
    public int run(List<ImageCopy> copies, ImageMirror mirror, int atOnce) {
        var workers = Executors.newFixedThreadPool(atOnce);
        try {
            return run(copies, mirror, workers);
        } catch (InterruptedException woken) {
            Thread.currentThread().interrupt();
            return FailureKind.CANCELLED.exitCode();
        } catch (ExecutionException unforeseen) {
            throw new IllegalStateException("unexpected error while copying an image", unforeseen.getCause());
        } finally {
            workers.shutdownNow();
        }
    }

    private int run(List<ImageCopy> copies, ImageMirror mirror, ExecutorService workers)
            throws InterruptedException, ExecutionException {
        var failures = new ArrayList<FailureKind>();
        var ended = new ExecutorCompletionService<Mirrored>(workers);
        copies.forEach(copy -> ended.submit(() -> one(copy, mirror, failures)));
        var all = new ArrayList<Mirrored>();
        while (all.size() < copies.size()) {
            var image = ended.take().get();
            all.add(image);
            if (!screen.document()) {
                screen.say(image.line());
            }
        }
        screen.answer(all, List.of(summary(all)));
        if (failures.isEmpty()) {
            return 0;
        }
        return (failures.size() == copies.size() ? failures.get(0) : FailureKind.DONE_IN_PART).exitCode();
    }

    private static Mirrored one(ImageCopy copy, ImageMirror mirror, List<FailureKind> failures) {
        try {
            var outcome = mirror.copy(copy) ? Outcome.copied : Outcome.present;
            return new Mirrored(copy.from(), copy.to(), outcome, "");
        } catch (OperatorException e) {
            synchronized (failures) {
                failures.add(e.failure().kind());
            }
            return new Mirrored(
                    copy.from(), copy.to(), Outcome.failed, e.failure().sentence());
        }
    }

    private static String summary(List<Mirrored> all) {
        return count(all, Outcome.copied) + " copied, " + count(all, Outcome.present) + " already present, "
                + count(all, Outcome.failed) + " failed";
    }

    private static long count(List<Mirrored> all, Outcome outcome) {
        return all.stream().filter(image -> image.outcome() == outcome).count();
    }
}
