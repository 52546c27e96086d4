package dev.kubeone.steps.secrets;

import dev.kubeone.catalog.limits.InputLimit;
import dev.kubeone.hosts.Secret;
import dev.kubeone.model.beside.FileRefusedException;
import dev.kubeone.model.beside.FileText;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.FileFault;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.secret.AllowedReferences;
import dev.kubeone.model.secret.SecretRef;
import dev.kubeone.model.secret.WorkerSecrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The variables and files of a worker, as far as manifests may read them. */
public final class WorkerSources {
    private static final int LARGEST = InputLimit.REFERENCED_FILE.most();
    private static final String UNLISTED = "it is not listed in the worker's " + AllowedReferences.VARIABLE;
    private static final String OWN = "it is one of the worker's own secrets or state files";

    private final Map<String, String> environment;
    private final AllowedReferences allowed;
    private final WorkerSecrets own;

    private WorkerSources(Map<String, String> environment, WorkerSecrets own) {
        this.environment = Map.copyOf(environment);
        this.allowed = AllowedReferences.of(environment);
        this.own = own;
    }

    /**
     * @param keys the worker's key files that the environment does not name
     * @throws IllegalArgumentException if the allow-list is invalid
     */
    public static WorkerSources of(Map<String, String> environment, List<Path> keys) {
        return new WorkerSources(environment, WorkerSecrets.of(environment).and(keys));
    }

    /** Whether a variable or regular file exists. Devices such as {@code /dev/stdout} can link to regular files. */
    boolean has(SecretRef reference) {
        return reference.source() == SecretRef.Source.ENV
                ? environment.containsKey(reference.value())
                : !reference.value().matches("/+dev/(std|fd/).*")
                        && path(reference.value()).filter(Files::isRegularFile).isPresent();
    }

    /** @throws OperatorException of kind CREDENTIALS, which never includes a value */
    Secret read(SecretRef reference) {
        refusal(reference).ifPresent(why -> {
            var next = why.equals(OWN)
                    ? "store the value in a separate variable or file"
                    : "reference a listed variable or file, or add this one to the list and restart the worker";
            throw failure(reference, why, next, null);
        });
        return new Secret(reference.source() == SecretRef.Source.ENV ? variable(reference) : file(reference));
    }

    /** Returns why a manifest must not read a variable or file, or empty if it may. */
    Optional<String> refusal(SecretRef reference) {
        if (reference.source() == SecretRef.Source.ENV) {
            return refusal(own.includes(reference.value()), allowed.allows(reference.value()));
        }
        return path(reference.value()).flatMap(file -> refusal(own.includes(file), listed(file)));
    }

    /**
     * Like {@link #refusal(SecretRef)} for an SSH key, certificate or agent socket. Its content never reaches a cluster,
     * so it may be in the state directory, which can be the worker's home.
     */
    Optional<String> sshRefusal(String name) {
        return path(name)
                .flatMap(file ->
                        refusal(own.isKey(file) || WorkerSecrets.real(file).startsWith("/proc"), listed(file)));
    }

    private static Optional<String> refusal(boolean own, boolean listed) {
        if (own) {
            return Optional.of(OWN);
        }
        return listed ? Optional.empty() : Optional.of(UNLISTED);
    }

    private boolean listed(Path file) {
        var real = WorkerSecrets.real(file);
        return allowed.paths().stream().map(WorkerSecrets::real).anyMatch(real::startsWith);
    }

    private String variable(SecretRef reference) {
        var value = environment.get(reference.value());
        if (value == null) {
            throw failure(
                    reference,
                    "the variable is not set",
                    "export " + reference.value()
                            + " for this command in local mode, or in the environment of a shared worker",
                    null);
        }
        return value;
    }

    private static String file(SecretRef reference) {
        var next = "correct the path, or make the file readable on the worker";
        var file = path(reference.value())
                .map(WorkerSecrets::real)
                .orElseThrow(() -> failure(reference, "the path is not valid in the worker's locale", next, null));
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw failure(reference, "it is not a regular file", next, null);
        }
        try (var in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
            var bytes = in.readNBytes(LARGEST + 1);
            if (bytes.length > LARGEST) {
                throw failure(reference, "the file is larger than " + LARGEST / 1_000_000 + " MB", next, null);
            }
            return FileText.of(bytes).strip();
        } catch (FileRefusedException e) {
            throw failure(reference, "the file " + e.getMessage(), "save it as UTF-8, or encode it in base64", e);
        } catch (IOException e) {
            throw failure(reference, "the worker cannot read the file (" + FileFault.why(e) + ")", next, e);
        }
    }

    /** Returns empty for a name that no file can have. */
    private static Optional<Path> path(String name) {
        try {
            return Optional.of(Path.of(name));
        } catch (InvalidPathException invalid) {
            return Optional.empty();
        }
    }

    private static OperatorException failure(SecretRef reference, String why, String next, @Nullable Exception cause) {
        return FailureKind.CREDENTIALS.error("resolve " + reference.text(), "", why, next, cause);
    }
}
