package dev.kubeone.steps.addons.objects;

import dev.kubeone.catalog.templates.TemplateEngine;
import dev.kubeone.hosts.Redactor;
import dev.kubeone.manifests.files.NamedFile;
import dev.kubeone.manifests.templates.TemplateData;
import dev.kubeone.model.components.WantedComponents;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.CertificateAuthority;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.steps.secrets.Secrets;
import java.lang.ref.SoftReference;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Renders the objects that the manifest requires. Planning, drift detection and apply steps all use this list. */
public final class Components {
    /** A worker plans several clusters at the same time. */
    private static final int KEPT = 10;

    private final TemplateEngine engine;

    /** The most recent results first. Memory pressure clears them, because addons can be large. */
    private final Deque<SoftReference<Made>> recent = new ConcurrentLinkedDeque<>();

    public Components(TemplateEngine engine) {
        this.engine = engine;
    }

    /**
     * Returns the user's addons, followed by the enabled components that no addon replaces. Secrets appear as
     * placeholders or references, so plans contain no secrets or digests of secrets.
     *
     * @param files includes the addons directory; without it, only the catalog components are complete
     * @throws OperatorException of kind MANIFEST for the first file that cannot be rendered or parsed
     */
    public List<ObjectSet> of(KubeOneCluster manifest, FileBundle files) {
        for (var reference : recent) {
            var made = reference.get();
            if (made != null && made.manifest().equals(manifest) && made.files().equals(files)) {
                return made.sets();
            }
        }
        var sets = make(manifest, files, AddonParameters::planned, () -> "", CloudValues.NONE);
        recent.addFirst(new SoftReference<>(new Made(manifest, files, sets)));
        while (recent.size() > KEPT) {
            recent.pollLast();
        }
        return sets;
    }

    /** Like {@link #of}, but with the secrets resolved for applying. */
    public List<ObjectSet> opened(KubeOneCluster manifest, FileBundle files, Given given) {
        var cloud = given.cloud() && signsIn(manifest, files);
        return AddonParameters.references(manifest.addons(), files).isEmpty()
                        && !wantsAuthority(AddonBundles.unpack(files))
                        && !cloud
                ? of(manifest, files)
                : make(
                        manifest,
                        files,
                        text -> AddonParameters.open(text, given.secrets()),
                        given.authority(),
                        cloud ? CloudValues.opened(manifest, files, given.secrets()) : CloudValues.NONE);
    }

    /**
     * The secrets available to templates at apply time.
     *
     * @param authority supplies the cluster CA certificate; called only if a template uses it
     * @param cloud whether to resolve the cloud provider credentials, so that unreadable ones do not block other
     *     objects
     */
    public record Given(Secrets secrets, Supplier<String> authority, boolean cloud) {}

    public TemplateEngine engine() {
        return engine;
    }

    private static boolean wantsAuthority(Map<String, String> texts) {
        return texts.values().stream().anyMatch(text -> text.contains(TemplateData.AUTHORITY));
    }

    /**
     * Whether this worker can resolve the cloud provider credentials. If not, observation continues and reports that
     * the pods differ, and the apply step reports the cause.
     */
    public static boolean opensCloud(KubeOneCluster manifest, FileBundle files, Secrets secrets) {
        try {
            if (signsIn(manifest, files)) {
                CloudValues.opened(manifest, files, secrets);
            }
            return true;
        } catch (OperatorException closed) {
            if (closed.failure().kind() == FailureKind.CREDENTIALS) {
                return false;
            }
            throw closed;
        }
    }

    /**
     * Returns a redactor that removes the template secrets from messages.
     *
     * @param cloud whether the objects were rendered with the cloud provider credentials
     */
    public static Redactor redactor(KubeOneCluster manifest, FileBundle files, Secrets secrets, boolean cloud) {
        var values =
                cloud && signsIn(manifest, files) ? CloudValues.opened(manifest, files, secrets) : CloudValues.NONE;
        return Redactor.of(
                Stream.concat(AddonParameters.secrets(manifest.addons(), files, secrets), values.hidden().stream())
                        .toList());
    }

    private static boolean signsIn(KubeOneCluster manifest, FileBundle files) {
        return AddonDirectory.readsCloud(files)
                || WantedComponents.of(manifest).stream()
                        .anyMatch(component -> !component.reads().isEmpty());
    }

    /** Exposes a CA bundle file to templates in the same field as an inline bundle, as KubeOne does. */
    private static KubeOneCluster trusting(KubeOneCluster manifest, FileBundle files) {
        var authority = manifest.certificateAuthority();
        return files.named()
                .text(NamedFile.CERTIFICATES)
                .map(text -> manifest.toBuilder()
                        .certificateAuthority(new CertificateAuthority(
                                text,
                                authority.file(),
                                authority.certificateValidityPeriod(),
                                authority.caCertificateValidityPeriod()))
                        .build())
                .orElse(manifest);
    }

    private List<ObjectSet> make(
            KubeOneCluster given,
            FileBundle files,
            UnaryOperator<String> parameter,
            Supplier<String> authority,
            CloudValues cloud) {
        var texts = AddonBundles.unpack(files);
        var certificate = wantsAuthority(texts) ? authority.get() : "";
        return new Rendering(engine, trusting(given, files), files, parameter, certificate, cloud).sets(texts);
    }

    /** The cached result, because planning requests the same objects many times. */
    private record Made(KubeOneCluster manifest, FileBundle files, List<ObjectSet> sets) {}
}
