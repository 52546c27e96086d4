package dev.kubeone.manifests.loading;

import dev.kubeone.catalog.limits.InputLimit;
import dev.kubeone.model.beside.FileRefusedException;
import dev.kubeone.model.beside.FileText;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.profiles.ProfileFile;

/**
 * Finds the long-lived AWS key for a cluster's controllers. They sign without a session token and cannot renew
 * credentials, so temporary ones are never sent to a cluster. Profiles are read here because the worker lacks their files.
 */
final class AwsKeys {
    private static final String PROFILE = "AWS_PROFILE";
    private static final String ID = "AWS_ACCESS_KEY_ID";
    private static final String SECRET = "AWS_SECRET_ACCESS_KEY";
    private static final String TEMPORARY_PREFIX = "ASIA";
    private static final String TEMPORARY_SETTING =
            "AWS_SESSION_TOKEN|SSO_.*|ROLE_ARN|CREDENTIAL_PROCESS|LOGIN_SESSION";
    private static final int LARGEST = InputLimit.CREDENTIALS.most();

    private AwsKeys() {}

    /** Returns nothing for temporary credentials, the key for a profile, and other credentials as they are. */
    static Map<String, String> longLived(Map<String, String> credentials, Caller caller) {
        var profile = credentials.get(PROFILE);
        var found = profile == null ? credentials : ofProfile(profile, caller);
        return found.getOrDefault(ID, "").startsWith(TEMPORARY_PREFIX) ? Map.of() : found;
    }

    private static Map<String, String> ofProfile(String profile, Caller caller) {
        var config = file("AWS_CONFIG_FILE", "config", caller);
        var file = file("AWS_SHARED_CREDENTIALS_FILE", "credentials", caller);
        var found = section(config, ProfileFile.Type.CONFIGURATION, profile);
        found.putAll(section(file, ProfileFile.Type.CREDENTIALS, profile));
        var hasKey = found.containsKey(ID) && !found.containsKey("AWS_SESSION_TOKEN");
        if (!hasKey && found.keySet().stream().anyMatch(name -> name.matches(TEMPORARY_SETTING))) {
            return Map.of();
        }
        for (var name : List.of(ID, SECRET)) {
            if (!found.containsKey(name)) {
                throw failure(
                        file,
                        "the profile " + profile + " has no " + name.toLowerCase(Locale.ROOT) + " in this file or in "
                                + config,
                        null);
            }
        }
        found.keySet().retainAll(List.of(ID, SECRET));
        return found;
    }

    private static Path file(String variable, String name, Caller caller) {
        var named = caller.environment(variable);
        return named.isEmpty()
                ? Path.of(caller.environment("HOME"), ".aws", name)
                : caller.directory().resolve(named);
    }

    /** Returns the profile's settings, with names in uppercase. */
    private static Map<String, String> section(Path file, ProfileFile.Type type, String profile) {
        var found = new TreeMap<String, String>();
        try {
            ProfileFile.builder()
                    .content(text(file))
                    .type(type)
                    .build()
                    .profile(profile)
                    .ifPresent(settings -> settings.properties()
                            .forEach((name, value) -> found.put(name.toUpperCase(Locale.ROOT), value)));
        } catch (IllegalArgumentException malformed) {
            throw failure(file, String.valueOf(malformed.getMessage()), malformed);
        }
        return found;
    }

    private static String text(Path file) {
        try {
            return Files.notExists(file)
                    ? ""
                    : FileText.of(BoundedFile.read(file, LARGEST)
                            .orElseThrow(() -> failure(file, "the file is larger than 1 MB", null)));
        } catch (FileRefusedException cause) {
            throw failure(file, "the file " + cause.getMessage(), cause);
        } catch (IOException cause) {
            throw failure(file, "could not read the file (" + cause.getClass().getSimpleName() + ")", cause);
        }
    }

    private static OperatorException failure(Path file, String why, @Nullable Throwable cause) {
        return FailureKind.CREDENTIALS.error(
                "find credentials for aws",
                file.toString(),
                why,
                "set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or set AWS_SHARED_CREDENTIALS_FILE to the"
                        + " credentials file",
                cause);
    }
}
