package dev.kubeone.steps.addons.objects;

import dev.kubeone.catalog.components.Component;
import dev.kubeone.catalog.objects.BadManifestException;
import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.catalog.objects.Manifests;
import dev.kubeone.catalog.templates.BadTemplateException;
import dev.kubeone.catalog.templates.TemplateEngine;
import dev.kubeone.hosts.Redactor;
import dev.kubeone.model.components.WantedComponents;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.CertificateAuthority;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.beside.NamedFile;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.steps.secrets.Secrets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders the objects that the manifest requires. Planning, drift detection and apply steps all use this list. */
public final class Components {
    private final TemplateEngine engine;
    private final AtomicReference<Made> last = new AtomicReference<>();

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
        var made = last.get();
        if (made == null || !made.manifest().equals(manifest) || !made.files().equals(files)) {
            made = new Made(
                    manifest, files, make(manifest, files, AddonParameters::planned, () -> "", CloudValues.NONE));
            last.set(made);
        }
        return made.sets();
    }

    /** Like {@link #of}, but with the secrets resolved for applying. */
    public List<ObjectSet> opened(KubeOneCluster manifest, FileBundle files, Given given) {
        var cloud = given.cloud() && signsIn(manifest);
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

    private static boolean wantsAuthority(Map<String, String> texts) {
        return texts.values().stream().anyMatch(text -> text.contains("." + TemplateData.AUTHORITY));
    }

    /**
     * Whether this worker can resolve the cloud provider credentials. If not, observation continues and reports that
     * the pods differ, and the apply step reports the cause.
     */
    public static boolean opensCloud(KubeOneCluster manifest, FileBundle files, Secrets secrets) {
        try {
            if (signsIn(manifest)) {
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
        var values = cloud && signsIn(manifest) ? CloudValues.opened(manifest, files, secrets) : CloudValues.NONE;
        return Redactor.of(
                Stream.concat(AddonParameters.secrets(manifest.addons(), files, secrets), values.hidden().stream())
                        .toList());
    }

    private static boolean signsIn(KubeOneCluster manifest) {
        return WantedComponents.of(manifest).stream()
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
        var manifest = trusting(given, files);
        var texts = AddonBundles.unpack(files);
        var data = new TemplateData(
                manifest, files.templateSecrets(), parameter, wantsAuthority(texts) ? authority.get() : "");
        var sets = new ArrayList<ObjectSet>();
        for (var addon : UserAddon.of(manifest.addons(), texts)) {
            sets.add(new ObjectSet(
                    addon.name(), true, objects(addon.files(), addon.templated(), data.ofAddon(addon.name()))));
        }
        var replaced = sets.stream().map(ObjectSet::name).collect(Collectors.toSet());
        for (var component : WantedComponents.of(manifest)) {
            if (replaced.stream().noneMatch(component::isCalled)) {
                sets.add(component(manifest, component, data, cloud));
            }
        }
        return List.copyOf(sets);
    }

    private ObjectSet component(KubeOneCluster manifest, Component component, TemplateData data, CloudValues cloud) {
        var files = objects(component.manifests(), true, data.ofComponent(component, cloud.of(component)));
        if (!component.reads().isEmpty()) {
            var pods = new CloudPods(manifest, cloud.code(component));
            files.replaceAll((path, objects) ->
                    objects.stream().filter(pods::brings).map(pods::in).toList());
        }
        return new ObjectSet(component.name(), false, files);
    }

    private Map<String, List<KubeObject>> objects(
            Map<String, String> texts, boolean templated, TemplateData.Values data) {
        var objects = new TreeMap<String, List<KubeObject>>();
        (templated ? rendered(texts, data) : texts).forEach((path, text) -> objects.put(path, parsed(path, text)));
        return objects;
    }

    private Map<String, String> rendered(Map<String, String> texts, TemplateData.Values data) {
        try {
            var written = new TreeMap<>(texts);
            written.replaceAll((path, text) -> data.functions().in(text));
            return engine.render(written, data.data());
        } catch (BadTemplateException e) {
            throw bad("render the templates of components and addons", e.file(), e);
        }
    }

    private static List<KubeObject> parsed(String path, String text) {
        try {
            return Manifests.parse(text);
        } catch (BadManifestException e) {
            throw bad("read the manifests of components and addons", path, e);
        }
    }

    private static OperatorException bad(String what, String path, RuntimeException e) {
        return new OperatorException(
                new Failure(
                        FailureKind.MANIFEST,
                        what,
                        path,
                        String.valueOf(e.getMessage()),
                        "fix the file or its parameters, then start the run again"),
                e);
    }

    /** The cached result, because planning requests the same objects many times. */
    private record Made(KubeOneCluster manifest, FileBundle files, List<ObjectSet> sets) {}
}
