package dev.kubeone.steps.helm;

import dev.kubeone.hosts.Redactor;
import dev.kubeone.manifests.bundle.Blob;
import dev.kubeone.manifests.bundle.BundleContents;
import dev.kubeone.manifests.bundle.BundleFile;
import dev.kubeone.manifests.files.NamedFile;
import dev.kubeone.model.manifest.HelmRelease;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.Subject;
import dev.kubeone.steps.addons.PlannedPruning;
import dev.kubeone.steps.kubernetes.Releases.Caller;
import dev.kubeone.steps.kubernetes.Releases.Release;
import dev.kubeone.steps.kubernetes.Releases.Transfers;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.secrets.ResolvedReferences;
import dev.kubeone.steps.secrets.Secrets;
import dev.kubeone.steps.secrets.UserStrings;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.InputCodec;
import dev.kubeone.steps.step.InputFamily;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Installs a Helm release, or upgrades it if its chart or values have changed. */
@Does("install Helm releases")
public final class ApplyHelmRelease implements ClusterStep<ApplyHelmRelease.Inputs> {
    private static final int DIGITS = 40;

    /**
     * @param values YAML or file references, by position
     * @param username a secret reference, or ""
     * @param resolvedValues keyed digest of the resolved values; absent if they contain no references, and in plans of
     *     older versions
     * @param bundledChart the digest of the chart in the bundle, if it is not downloaded
     * @param digest that of the release, if references have replaced the inline values that it covers
     * @param adoptable see {@link Transfers} for this and the next two components
     */
    public record Inputs(
            String namespace,
            String release,
            String chart,
            String repository,
            String version,
            InputFamily values,
            boolean waits,
            boolean insecure,
            int timeoutSeconds,
            String username,
            String password,
            Optional<List<String>> adoptable,
            Optional<List<String>> wantedByAddons,
            Optional<List<String>> deleteData,
            Optional<String> resolvedValues,
            Optional<String> bundleFile,
            Optional<String> bundledChart,
            Optional<String> digest) {}

    @Override
    public boolean wanted(ClusterView view) {
        return !view.manifest().helmReleases().isEmpty();
    }

    @Override
    public Optional<PlannedStep> needed(ClusterView view) {
        return all(view).stream().findFirst();
    }

    @Override
    public List<PlannedStep> all(ClusterView view) {
        return IntStream.range(0, view.manifest().helmReleases().size())
                .mapToObj(n -> needed(view, n))
                .flatMap(Optional::stream)
                .toList();
    }

    /** The positions of the manifest's releases that a run would install or upgrade. */
    public IntStream outdated(ClusterView view, IntPredicate among) {
        return IntStream.range(0, view.manifest().helmReleases().size())
                .filter(among)
                .filter(n -> needed(view, n).isPresent());
    }

    private Optional<PlannedStep> needed(ClusterView view, int n) {
        var values = ReleaseValues.of(view.manifest().helmReleases().get(n), n, view.files());
        var inputs = inputs(view, n, values.planned(), Optional.empty());
        var key = inputs.namespace() + "/" + inputs.release();
        var is = view.facts().api().releases().get(key);
        // Older versions recorded the digest of the unresolved references.
        if (digest(inputs).equals(is) || unresolvedDigest(inputs).equals(is)) {
            return Optional.empty();
        }
        var difference = difference("Helm release " + key, is, digest(inputs));
        var dropped = ofRelease(view, key).leftovers().stream()
                .map(each -> Difference.because(
                        each.titleWithContents() + " is deleted if the chart no longer contains it"));
        var referenced = values.referenced();
        return Need.of(this, Stream.concat(Stream.of(difference), dropped).toList())
                .title((is == null ? "install" : "upgrade") + " Helm release " + inputs.release())
                .about(Subject.component(inputs.release()))
                .after(inputs.namespace() + "-" + inputs.release())
                .inputs(
                        referenced.equals(values.planned())
                                ? inputs
                                : inputs(view, n, referenced, Optional.of(digest(inputs))))
                .timeoutSeconds(HelmWait.longestSeconds(Duration.ofSeconds(inputs.timeoutSeconds())))
                .attempts(3)
                .skippable()
                .planned();
    }

    /** @param is the release's digest or status; "" if the original KubeOne deployed it, null if it does not exist */
    private static Difference difference(String release, @Nullable String is, String digest) {
        if (is == null) {
            return Difference.missing(release);
        }
        if (is.isEmpty()) {
            return Difference.because(release + " was deployed by KubeOne and gets a new revision from the manifest");
        }
        return is.length() < DIGITS ? Difference.of(release, is, "deployed") : Difference.content(release, is, digest);
    }

    private static PlannedPruning ofRelease(ClusterView view, String key) {
        return PlannedPruning.of(view, leftover -> leftover.owner().equals(key));
    }

    private static Inputs inputs(ClusterView view, int n, List<String> values, Optional<String> digest) {
        var release = view.manifest().helmReleases().get(n);
        var files = view.files();

        var bundled = view.inspected(BundleContents.class).flatMap(contents -> contents.chart(release));
        return new Inputs(
                release.namespace(),
                release.releaseName(),
                chart(release, files.reference(NamedFile.helmChart(n))),
                release.repoURL(),
                release.version(),
                InputFamily.numbered(values),
                release.waitUntilReady(),
                release.insecure(),
                release.timeoutSeconds(),
                release.auth() == null ? "" : release.auth().username(),
                release.auth() == null ? "" : release.auth().password(),
                PlannedPruning.of(view, leftover -> !leftover.ofRelease()).objects(),
                PlannedPruning.input(view.facts().api().helmOwned()),
                ofRelease(view, release.namespace() + "/" + release.releaseName())
                        .deleteData(),
                resolvedValues(view, values),
                bundled.map(any -> Objects.requireNonNull(
                                view.manifest().packageSources().bundle())
                        .file()),
                bundled.map(chart -> chart.blob().digest()),
                digest);
    }

    private static Optional<String> resolvedValues(ClusterView view, List<String> planned) {
        var values = new ReleaseValues(planned, view.files());
        return view.references()
                .secrets()
                .filter(secrets -> values.mayReference())
                .map(secrets -> secrets.code(values.joined(secrets)));
    }

    /** @param packed reference to a local chart, or "" */
    static String chart(HelmRelease release, String packed) {
        return !packed.isEmpty() ? packed : release.chartURL().isEmpty() ? release.chart() : release.chartURL();
    }

    /** Covers the inputs that define the release and fits in a label. Excludes credentials, which may be rotated. */
    private static String digest(Inputs inputs) {
        var relevant = relevant(inputs);
        if (inputs.resolvedValues().isPresent()) {
            // Sealing a secret again changes its reference.
            relevant.keySet().removeIf(name -> name.startsWith("VALUES"));
        }
        return NamedFiles.digest(relevant.toString()).substring(0, DIGITS);
    }

    private static String unresolvedDigest(Inputs inputs) {
        var relevant = relevant(inputs);
        relevant.remove("RESOLVED_VALUES");
        return NamedFiles.digest(relevant.toString()).substring(0, DIGITS);
    }

    private static Map<String, String> relevant(Inputs inputs) {
        var relevant = InputCodec.write(inputs);
        relevant.keySet().removeAll(List.of("USERNAME", "PASSWORD", "WAITS", "TIMEOUT_SECONDS", "INSECURE"));
        relevant.keySet().removeAll(List.of("ADOPTABLE", "WANTED_BY_ADDONS", "DELETE_DATA", "BUNDLE_FILE"));
        // For a range, the release follows the bundle, which has only the images of its own chart.
        if (inputs.version().matches("v?\\d+\\.\\d+\\.\\d+([-+]\\S+)?")) {
            relevant.remove("BUNDLED_CHART");
        }
        return relevant;
    }

    @Override
    public StepResult run(StepContext context, Inputs withContents) {
        // As in the plan, with references in place of the contents of files.
        var inputs = InputCodec.read(
                Inputs.class,
                context.input().step().inputs(),
                context.input().step().id());
        var secrets = context.secrets().snapshot();
        var values = ReleaseValues.of(inputs.values(), context.input().files());
        if (inputs.resolvedValues()
                .filter(code -> !secrets.isCode(code, values.joined(secrets)))
                .isPresent()) {
            throw ResolvedReferences.changed(context.input().step().title());
        }
        var release = release(withContents, values.opened(secrets), secrets);
        var transfers = new Transfers(
                PlannedPruning.set(inputs.adoptable()),
                PlannedPruning.set(inputs.wantedByAddons()),
                PlannedPruning.set(inputs.deleteData()));
        var caller =
                new Caller(context.input().runId(), context.input().step().id(), redactor(values, secrets, release));
        var digest = inputs.digest().orElseGet(() -> digest(inputs));
        try (var api = context.api()) {
            var result = new HelmWait(context.progress(), release.namespace(), release.name(), release.timeout())
                    .run(api.releases(), releases -> releases.apply(release, digest, transfers, caller));
            return new StepResult(
                    result.changed(),
                    "release " + inputs.release() + " is deployed"
                            + result.pruned().keptSuffix(),
                    0);
        }
    }

    private static Release release(Inputs inputs, List<String> values, Secrets secrets) {
        return new Release(
                inputs.namespace(),
                inputs.release(),
                inputs.bundledChart()
                        .map(digest -> bundled(inputs.bundleFile().orElseThrow(), digest))
                        .orElse(inputs.chart()),
                inputs.repository(),
                inputs.version(),
                values,
                inputs.waits(),
                Duration.ofSeconds(inputs.timeoutSeconds()),
                inputs.insecure(),
                secrets.resolve(inputs.username()),
                secrets.resolve(inputs.password()));
    }

    private static String bundled(String file, String digest) {
        var bundle = BundleFile.open(Path.of(file));
        var chart = bundle.contents().blobs().stream()
                .filter(blob -> blob.digest().equals(digest))
                .findFirst()
                .orElse(new Blob(digest, 0));
        return "data:application/gzip;base64," + Base64.getEncoder().encodeToString(bundle.bytes(chart));
    }

    /** Helm's errors and the logs of pods may quote values. */
    private static Redactor redactor(ReleaseValues values, Secrets secrets, Release release) {
        return Redactor.of(Stream.concat(
                                values.secrets(secrets).stream(), Stream.of(release.username(), release.password()))
                        .toList())
                .andWords(UserStrings.in(values.trees(), List.of(release.namespace(), release.name())));
    }
}
