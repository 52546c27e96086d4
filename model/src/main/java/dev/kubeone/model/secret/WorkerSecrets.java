package dev.kubeone.model.secret;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The worker's own keys, state and secret variables, which a manifest can never read. */
public final class WorkerSecrets {
    private static final Pattern VARIABLES = Pattern.compile("KUBEONE_WEBHOOK_(SECRET|URL)"
            + "|TEMPORAL_(API_KEY|CODEC_AUTH|TLS_CLIENT_KEY_DATA|GRPC_META_.*)|OTEL_.*HEADERS"
            + "|KUBEONE_(WORKER|CLIENT)_JAVA_OPTS|JAVA_TOOL_OPTIONS|JDK_JAVA_OPTIONS|_JAVA_OPTIONS");

    /** These belong to the worker only if it uses a bucket. */
    private static final Pattern AWS_VARIABLES =
            Pattern.compile("AWS_(ACCESS_KEY_ID|SECRET_ACCESS_KEY|SESSION_TOKEN|CONTAINER_AUTHORIZATION_TOKEN)");

    private static final List<String> STORES = List.of("KUBEONE_SNAPSHOTS", "KUBEONE_PAYLOADS");
    private static final List<String> FILE_VARIABLES = List.of(
            "KUBEONE_STATE",
            "KUBEONE_PAYLOADS_KEY",
            "KUBEONE_SIGNING_KEY",
            "TEMPORAL_CONFIG_FILE",
            "TEMPORAL_TLS_CLIENT_KEY_PATH");
    private static final List<String> AWS_FILE_VARIABLES = List.of(
            "AWS_SHARED_CREDENTIALS_FILE",
            "AWS_CONFIG_FILE",
            "AWS_WEB_IDENTITY_TOKEN_FILE",
            "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE");
    private static final Path PROCESSES = Path.of("/proc");
    private static final Path SERVICE_ACCOUNT = Path.of("/var/run/secrets/kubernetes.io");
    private static final Pattern KEY_FILE =
            Pattern.compile("\\.worker-key.*|worker-key(?!\\.pub\\.json).*\\.json|signing-key");

    private final boolean usesBucket;
    private final List<Path> keyDirectories;
    private final List<Path> paths;

    private WorkerSecrets(boolean usesBucket, List<Path> keyDirectories, List<Path> paths) {
        this.usesBucket = usesBucket;
        this.keyDirectories = List.copyOf(keyDirectories);
        this.paths = List.copyOf(paths);
    }

    /** Locates the secrets of a worker that runs with this environment. */
    public static WorkerSecrets of(Map<String, String> environment) {
        var home = Path.of(System.getProperty("user.home"));
        var state = path(environment, "XDG_STATE_HOME", home.resolve(".local/state"))
                .resolve("kubeone");
        var config = path(environment, "XDG_CONFIG_HOME", home.resolve(".config"));
        var paths = new ArrayList<>(List.of(PROCESSES, SERVICE_ACCOUNT, state, config.resolve("temporalio")));
        paths.addAll(named(environment, FILE_VARIABLES));
        var stores =
                STORES.stream().map(name -> environment.getOrDefault(name, "")).toList();
        stores.stream()
                .filter(store -> store.startsWith("file:"))
                .forEach(store -> paths.add(Path.of(store.substring("file:".length()))));
        var usesBucket = stores.stream().anyMatch(store -> store.startsWith("s3:"));
        if (usesBucket) {
            paths.add(home.resolve(".aws"));
            paths.addAll(named(environment, AWS_FILE_VARIABLES));
        }
        var keys = new ArrayList<>(named(environment, List.of("KUBEONE_KEYS", "KUBEONE_STATE")));
        keys.add(state);
        return new WorkerSecrets(usesBucket, keys, paths);
    }

    /** Returns a copy that also protects these files. */
    public WorkerSecrets and(List<Path> more) {
        return new WorkerSecrets(
                usesBucket,
                keyDirectories,
                Stream.concat(paths.stream(), more.stream()).toList());
    }

    public boolean includes(String variable) {
        return VARIABLES.matcher(variable).matches()
                || (usesBucket && AWS_VARIABLES.matcher(variable).matches());
    }

    /** Whether the path leads to one of the worker's files, through any symbolic links. */
    public boolean includes(Path file) {
        var real = real(file);
        return paths.stream().anyMatch(own -> real.startsWith(real(own)) || isSame(own, real))
                || isHelmInput(real)
                || isKey(file);
    }

    /** Whether the path leads to a key that the worker or client generated. Hard links are detected. */
    public boolean isKey(Path file) {
        return keyDirectories.stream().filter(Files::isDirectory).anyMatch(directory -> hasKey(directory, file));
    }

    /** Helm reads the resolved values of a release from a temporary directory. */
    private static boolean isHelmInput(Path real) {
        var temporary = real(Path.of(System.getProperty("java.io.tmpdir")));
        return real.toString().startsWith(temporary.resolve("kubeone-helm").toString());
    }

    private static boolean hasKey(Path directory, Path file) {
        try (var entries = Files.list(directory)) {
            return entries.filter(entry ->
                            KEY_FILE.matcher(entry.getFileName().toString()).matches())
                    .anyMatch(key -> isSame(key, file));
        } catch (IOException unlisted) {
            // Without a listing, any file in the directory might be a key.
            return real(file).startsWith(real(directory));
        }
    }

    /** Returns the absolute path with its symbolic links resolved, as far as the path exists. */
    public static Path real(Path path) {
        var absolute = path.toAbsolutePath();
        try {
            return absolute.toRealPath();
        } catch (IOException absent) {
            var parent = absolute.getParent();
            return parent == null
                    ? absolute
                    : real(parent).resolve(absolute.getFileName()).normalize();
        }
    }

    private static boolean isSame(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException absent) {
            return false; // a file that cannot be inspected cannot be read either
        }
    }

    private static Path path(Map<String, String> environment, String variable, Path otherwise) {
        return named(environment, List.of(variable)).stream().findFirst().orElse(otherwise);
    }

    private static List<Path> named(Map<String, String> environment, List<String> variables) {
        return variables.stream()
                .map(name -> environment.getOrDefault(name, ""))
                .filter(value -> !value.isEmpty())
                .map(Path::of)
                .toList();
    }
}
