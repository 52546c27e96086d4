package dev.kubeone.steps.index;

import dev.kubeone.manifests.files.FileKind;
import dev.kubeone.manifests.files.NamedFile;
import dev.kubeone.manifests.gaps.Gap;
import dev.kubeone.manifests.gaps.Gaps;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.secret.FreeValue;
import dev.kubeone.model.secret.ManifestValues.Found;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.secrets.ResolvedReferences.Unresolved;
import java.util.List;
import java.util.stream.Stream;

/** Checks that the worker has and supports all that the manifest refers to. */
public final class ManifestGuards {
    private ManifestGuards() {}

    /**
     * Checks that each file referenced by the manifest was sent with it. Older clients and their schedules do not send
     * files.
     */
    public static final class FilesTransferred implements Guard {
        @Override
        public List<Blocker> blockers(ClusterView view) {
            return NamedFile.of(view.manifest()).stream()
                    // Chart values are not needed yet.
                    .filter(file -> file.kind() != FileKind.HELM_VALUES)
                    .filter(file -> view.files().digestOf(file.field()).isEmpty())
                    .map(file -> blocker(
                            "",
                            "the file " + file.path() + " of " + file.field() + " was not sent with the manifest",
                            "start the run, or create the schedule, with a client of this version"))
                    .toList();
        }
    }

    /** Checks that the worker can resolve every secret reference, and reports strings that only resemble one. */
    static final class ReferencesResolve implements Guard {
        @Override
        public List<Blocker> blockers(ClusterView view) {
            return view.references().unresolved().stream().map(this::blocker).toList();
        }

        @Override
        public List<String> warnings(ClusterView view) {
            return view.references().keptAsText().stream()
                    .map(found ->
                            found.path() + ": " + found.written() + " is deployed as text, because there is no such "
                                    + (found.written().startsWith("env:") ? "variable" : "file on the worker")
                                    + " → to confirm this, write " + FreeValue.TEXT + found.written())
                    .toList();
        }

        private Blocker blocker(Unresolved unresolved) {
            var failure = unresolved.failure();
            var found = unresolved.found();
            return blocker(
                    "",
                    found.path() + ": could not " + failure.what() + ": " + failure.why(),
                    failure.next() + asText(found));
        }

        private static String asText(Found found) {
            var free = found.place() != FreeValue.Place.SECRET;
            return free
                            && (found.written().startsWith("env:")
                                    || found.written().startsWith("file:"))
                    ? ". If it is plain text, write " + FreeValue.TEXT + found.written()
                    : "";
        }
    }

    /** Reports unsupported manifest fields before the run starts, so that they are never silently ignored. */
    public static final class UnsupportedFields implements Guard {
        @Override
        public List<Blocker> blockers(ClusterView view) {
            var endpoint = ", so the API endpoint would be the single control plane "
                    + view.manifest().apiEndpoint().host();
            return Stream.concat(
                            asked(view, Gap.Effect.blocks).map(gap -> blocker(gap, "")),
                            asked(view, Gap.Effect.warns)
                                    .filter(gap -> losesBalancer(view, gap))
                                    .map(gap -> blocker(gap, endpoint)))
                    .toList();
        }

        private Blocker blocker(Gap gap, String consequence) {
            return blocker(
                    "", gap.path() + " is not supported by this version: " + gap.reason() + consequence, gap.instead());
        }

        /** The endpoint defaults to the first control plane. An existing cluster has to be able to run, to change it. */
        private static boolean losesBalancer(ClusterView view, Gap gap) {
            var manifest = view.manifest();
            return gap.path().matches("cloudProvider\\.\\w+\\.controlPlane")
                    && view.toInitialise().isPresent()
                    && manifest.controlPlane().hosts().stream()
                            .anyMatch(
                                    host -> host.isCalled(manifest.apiEndpoint().host()));
        }

        @Override
        public List<String> warnings(ClusterView view) {
            return asked(view, Gap.Effect.warns)
                    .filter(gap -> !losesBalancer(view, gap))
                    .map(Gap::sentence)
                    .toList();
        }

        private static Stream<Gap> asked(ClusterView view, Gap.Effect effect) {
            return Gaps.askedBy(view.manifest()).stream().filter(gap -> gap.effect() == effect);
        }
    }
}
