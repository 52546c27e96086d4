package dev.kubeone.steps.secrets;

import dev.kubeone.hosts.Redactor;
import dev.kubeone.hosts.Secret;
import dev.kubeone.manifests.files.FileKind;
import dev.kubeone.manifests.files.NamedFile;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.secret.FreeValue;
import dev.kubeone.model.secret.FreeValue.Place;
import dev.kubeone.model.secret.ManifestValues;
import dev.kubeone.model.secret.ManifestValues.Found;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The references of a request, each resolved once before planning, so that planning itself reads nothing. */
public final class ResolvedReferences {
    /** For planning without a worker. Templates are rendered with placeholders. */
    public static final ResolvedReferences NONE =
            new ResolvedReferences(Optional.empty(), List.of(), List.of(), List.of());

    private final Optional<Secrets> secrets;
    private final List<Unresolved> unresolved;
    private final List<Found> keptAsText;
    private final Redactor redactor;

    private ResolvedReferences(
            Optional<Secrets> secrets, List<Unresolved> unresolved, List<Found> keptAsText, List<Secret> values) {
        this.secrets = secrets;
        this.unresolved = List.copyOf(unresolved);
        this.keptAsText = List.copyOf(keptAsText);
        this.redactor = Redactor.of(values);
    }

    /** A reference that cannot be resolved, and why. */
    public record Unresolved(Found found, Failure failure) {}

    public static ResolvedReferences of(KubeOneCluster manifest, FileBundle files, Secrets worker) {
        var secrets = worker.snapshot();
        var unresolved = new ArrayList<Unresolved>();
        var keptAsText = new ArrayList<Found>();
        var values = new ArrayList<Secret>();
        for (var found : candidates(manifest, files)) {
            try {
                secrets.resolve(found.value()).ifPresentOrElse(values::add, () -> keptAsText.add(found));
            } catch (OperatorException e) {
                unresolved.add(new Unresolved(found, e.failure()));
            }
        }
        return new ResolvedReferences(
                Optional.of(secrets).filter(all -> unresolved.isEmpty()), unresolved, keptAsText, values);
    }

    private static List<Found> candidates(KubeOneCluster manifest, FileBundle files) {
        var bundle = files == null ? FileBundle.EMPTY : files;
        var ofTemplates = bundle.templateSecrets().entrySet().stream()
                .map(secret -> new Found(secret.getKey(), Place.SECRET, secret.getKey(), secret.getValue()));
        var inFiles = NamedFile.of(manifest).stream()
                .filter(file -> file.kind() == FileKind.HELM_VALUES)
                .flatMap(file ->
                        SecretsInValues.candidates(
                                        bundle.named().text(file.field()).orElse(""), Place.FILE)
                                .stream()
                                .map(found -> new Found(
                                        found.path() + " in " + file.path(),
                                        found.place(),
                                        found.key(),
                                        found.written())));
        return Stream.of(ManifestValues.of(manifest).stream(), inFiles, ofTemplates)
                .flatMap(all -> all)
                .filter(found -> found.value().kind() != FreeValue.Kind.TEXT && isUsed(manifest, found))
                .toList();
    }

    /** A passphrase or password is resolved, and reported if it is missing, when its host is observed. */
    private static boolean isUsed(KubeOneCluster manifest, Found found) {
        if (found.path().startsWith("features.encryptionProviders.")) {
            return !manifest.features().encryptionProviders().explicit();
        }
        return found.place() != Place.SECRET || !found.key().matches("sshPrivateKeyPassphrase|sudoPassword");
    }

    /** The failure of a step whose references no longer have the values that it was planned with. */
    public static OperatorException changed(String step) {
        return FailureKind.MANIFEST.error(
                step,
                "",
                "the value of an env: or file: reference, or the worker build, changed after planning",
                "restore it and retry, or cancel the run and start it again to create a new plan");
    }

    /** Returns the values, or empty unless all references were resolved. */
    public Optional<Secrets> secrets() {
        return secrets;
    }

    public List<Unresolved> unresolved() {
        return unresolved;
    }

    /** The strings that would be references if their variable or file existed. */
    public List<Found> keptAsText() {
        return keptAsText;
    }

    /** Whether a text contains one of the resolved values. */
    public boolean occurIn(String text) {
        return !redactor.redact(text).equals(text);
    }

    /** Removes the resolved values, and the usual forms of tokens and keys. */
    public String redacted(String text) {
        return redactor.redact(text);
    }

    /** Removes the resolved values from a failure. The result has no cause, which could quote them. */
    public OperatorException redacted(OperatorException e) {
        var failure = e.failure();
        return occurIn(failure.why())
                ? failure.kind().error(failure.what(), failure.where(), redactor.redact(failure.why()), failure.next())
                : e;
    }
}
