package dev.kubeone.manifests.loading;

import dev.kubeone.catalog.limits.InputLimit;
import dev.kubeone.manifests.credentials.CredentialCatalog;
import dev.kubeone.manifests.credentials.CredentialSources;
import dev.kubeone.manifests.credentials.CredentialSources.Role;
import dev.kubeone.manifests.credentials.Credentials;
import dev.kubeone.manifests.credentials.CredentialsFile;
import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.manifests.schema.YamlTree;
import dev.kubeone.model.beside.FileRefusedException;
import dev.kubeone.model.beside.FileText;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.Addons;
import dev.kubeone.model.manifest.CloudProvider;
import dev.kubeone.model.manifest.DynamicWorker;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reports missing provider credentials before a run starts. */
public final class CredentialCheck {
    private static final int LARGEST = InputLimit.CREDENTIALS.most();

    private CredentialCheck() {}

    /**
     * @param values the entries of the credentials file
     * @throws OperatorException of kind CREDENTIALS; the message lists missing names and never contains a value
     */
    static void require(CloudProvider provider, Map<String, String> values, Caller caller) {
        if (!provider.name().isEmpty()) {
            whole(provider.name(), values, caller, Role.CLOUD_CONTROLLER);
        }
    }

    /** Checks the machine-controller credentials if the manifest defines dynamic workers that need them. */
    static void requireForMachines(KubeOneCluster manifest, Map<String, String> values, Caller caller) {
        if (hasMachines(manifest)) {
            whole(manifest.cloudProvider().name(), values, caller, Role.MACHINE_CONTROLLER);
        }
    }

    /** Checks that each controller that needs an AWS key gets one. {@link AwsKeys} has omitted temporary credentials. */
    public static void requireLongLived(ManifestFile file) {
        var manifest = file.manifest();
        var provider = manifest.cloudProvider();
        if (provider.aws() == null || !provider.secretProviderClassName().isEmpty()) {
            return;
        }
        if (hasMachines(manifest) && !file.credentials().has(FileBundle.MACHINE_CONTROLLER)) {
            throw temporary("machine-controller", "MC_");
        }
        // The name of the parameter makes its value an inline secret.
        var addons = (file.secrets().none() ? manifest : file.secrets().sealed(value -> value)).addons();
        if (hasStaticCredentials(addons) && !file.credentials().has(FileBundle.CLOUD_CONTROLLER)) {
            throw temporary("a component with STATIC_CREDENTIALS", "CCM_");
        }
    }

    private static OperatorException temporary(String consumer, String prefix) {
        return failure(
                "find credentials for aws",
                "",
                "the credentials are temporary (a session token, SSO, an assumed role or a credential process), but "
                        + consumer + " needs a long-lived key",
                "set %1$sAWS_ACCESS_KEY_ID and %1$sAWS_SECRET_ACCESS_KEY to the key of an IAM user, and run the command again"
                        .formatted(prefix),
                null);
    }

    private static boolean hasMachines(KubeOneCluster manifest) {
        return manifest.dynamicWorkers().stream().anyMatch(DynamicWorker::ofMachineController)
                && Boolean.TRUE.equals(manifest.machineController().deploy());
    }

    private static boolean hasStaticCredentials(@Nullable Addons addons) {
        return addons != null
                && Stream.concat(
                                Stream.of(addons.globalParams()),
                                addons.addons().stream().map(Addons.Addon::params))
                        .anyMatch(parameters -> "true".equals(parameters.get("STATIC_CREDENTIALS")));
    }

    private static void whole(String provider, Map<String, String> values, Caller caller, Role role) {
        var needs = CredentialCatalog.bundled().needs(provider).orElseThrow();
        var problems = Credentials.of(needs, new CredentialSources(values, caller.environment()), role)
                .problems();
        if (!problems.isEmpty()) {
            throw failure(
                    "find credentials for " + provider,
                    "",
                    String.join("; ", problems),
                    "set the credentials and run the command again",
                    null);
        }
    }

    /**
     * Returns the entries of a credentials file.
     *
     * @param file the flag value, or "" for no file
     */
    public static Map<String, String> read(String file, Path directory) {
        if (file.isEmpty()) {
            return Map.of();
        }
        var diagnostics = new Diagnostics();
        var text = text(file, directory.resolve(file));
        var values = CredentialsFile.read(text, diagnostics);
        var space = YamlTree.noBreakSpace(text);
        return values.orElseThrow(() -> failure(
                "read the credentials",
                file,
                diagnostics.problems().stream()
                        .map(problem -> problem.path().isEmpty()
                                ? problem.message()
                                : "line " + problem.line() + ": " + problem.path() + ": " + problem.message())
                        .collect(Collectors.joining("; ")),
                space.isEmpty() ? "use one NAME: value entry per line" : space,
                null));
    }

    private static String text(String file, Path path) {
        try {
            var content = BoundedFile.read(path, LARGEST)
                    .orElseThrow(() -> failure(
                            "read the credentials",
                            file,
                            "the file is larger than 1 MB",
                            "check the path passed to --credentials",
                            null));
            return FileText.of(content);
        } catch (FileRefusedException cause) {
            throw failure("read the credentials", file, "the file " + cause.getMessage(), "save it as UTF-8", cause);
        } catch (IOException cause) {
            var why = "could not read the file (" + cause.getClass().getSimpleName() + ")";
            throw failure("read the credentials", file, why, "check the path passed to --credentials", cause);
        }
    }

    private static OperatorException failure(
            String action, String where, String why, String next, @Nullable Throwable cause) {
        return FailureKind.CREDENTIALS.error(action, where, why, next, cause);
    }
}
