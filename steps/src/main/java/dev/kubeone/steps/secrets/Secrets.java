package dev.kubeone.steps.secrets;

import dev.kubeone.hosts.Secret;
import dev.kubeone.model.content.UserContent;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.ObjectSource;
import dev.kubeone.model.messages.StepInput;
import dev.kubeone.model.secret.FreeValue;
import dev.kubeone.model.secret.SecretRef;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Resolves secret references to values. */
public final class Secrets {
    /** Resolves the variables and files of this process, but not sealed values. */
    public static final Secrets WITHOUT_KEY = new Secrets(null, WorkerSources.of(System.getenv(), List.of()), null);

    private final @Nullable SealedValues key;
    private final WorkerSources sources;
    private final @Nullable Memory memory;

    private Secrets(@Nullable SealedValues key, WorkerSources sources, @Nullable Memory memory) {
        this.key = key;
        this.sources = sources;
        this.memory = memory;
    }

    /** @param key opens {@code sealed:…} references */
    public static Secrets of(SealedValues key, WorkerSources sources) {
        return new Secrets(key, sources, null);
    }

    /** Returns a copy that reads each reference once, so that a value cannot change between its check and its use. */
    public Secrets snapshot() {
        return new Secrets(key, sources, new Memory(new ConcurrentHashMap<>(), new ConcurrentHashMap<>()));
    }

    /**
     * Resolves an {@code env:NAME}, {@code file:PATH} or {@code sealed:…} reference on this worker. An empty reference
     * yields an empty value.
     *
     * @throws OperatorException of kind CREDENTIALS, which includes the reference but never a value
     */
    public Secret resolve(String reference) {
        return memory == null ? read(reference) : memory.values().computeIfAbsent(reference, this::read);
    }

    /**
     * Returns the secret that a value references, or empty if the value is text.
     *
     * @throws OperatorException of kind CREDENTIALS if it is a reference that cannot be resolved
     */
    public Optional<Secret> resolve(FreeValue value) {
        var reference = switch (value.kind()) {
            case TEXT -> false;
            case REFERENCE -> true;
            case EITHER ->
                memory == null ? exists(value.text()) : memory.exists().computeIfAbsent(value.text(), this::exists);
        };
        return reference ? Optional.of(resolve(value.text())) : Optional.empty();
    }

    /**
     * Returns the manifest and files with the addons, charts, Helm values and file contents that the user wrote. References and
     * single sealed values stay as they are. The result must not be returned from an activity, stored or logged.
     *
     * @throws OperatorException of kind CREDENTIALS if they were sealed for another key
     */
    public UserContent opened(KubeOneCluster manifest, FileBundle files) {
        return new UserContent(manifest, files).opened(value -> key().bytes(value));
    }

    /** Like {@link #opened(KubeOneCluster, FileBundle)}, for what a step receives. */
    public StepInput opened(StepInput input) {
        var source = Optional.ofNullable(input.source()).map(given -> opened(given.manifest(), given.files()));
        return input.toBuilder()
                .files(UserContent.opened(input.files(), value -> key().bytes(value)))
                .source(source.map(all -> new ObjectSource(all.manifest(), all.files()))
                        .orElse(null))
                .build();
    }

    /** Returns the text or secret that a value stands for. */
    public String reveal(FreeValue value) {
        return resolve(value).map(Secret::reveal).orElse(value.text());
    }

    /** Returns a keyed digest that reveals nothing about the text, or "" if the worker has no key. */
    public String code(Secret text) {
        return key == null ? "" : key.code(text.reveal());
    }

    /** Whether a keyed digest is that of the text, under the current key or a previous one. */
    public boolean isCode(String code, Secret text) {
        return key == null ? code.isEmpty() : key.codes(text.reveal()).contains(code);
    }

    WorkerSources sources() {
        return sources;
    }

    private boolean exists(String reference) {
        return SecretRef.parse(reference).filter(sources::has).isPresent();
    }

    private Secret read(String text) {
        if (text.isEmpty()) {
            return new Secret("");
        }
        if (!text.startsWith("sealed:")) {
            return sources.read(SecretRef.parse(text)
                    .orElseThrow(() -> missing(
                            "a secret in the manifest",
                            "it is not a reference of the form env:NAME or file:PATH",
                            "correct the reference")));
        }
        return key().open(text);
    }

    private SealedValues key() {
        if (key == null) {
            throw missing(
                    "a sealed secret", "this worker has no key", "make the key available to the worker, then retry");
        }
        return key;
    }

    private static OperatorException missing(String what, String why, String next) {
        return FailureKind.CREDENTIALS.error("resolve " + what, "", why, next);
    }

    private record Memory(Map<String, Secret> values, Map<String, Boolean> exists) {}
}
