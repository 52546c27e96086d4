package dev.kubeone.transfer.stores;

import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A directory or bucket specified by an environment variable: {@code file:/PATH} or {@code s3://BUCKET[/PREFIX]}.
 * Bucket settings are in variables with the same prefix: {@code …_ENDPOINT}, {@code …_PATH_STYLE} and {@code
 * …_ENCRYPTION}. Exactly one component is present.
 */
public record StoreLocation(Optional<Path> folder, Optional<S3Options> s3) {

    /**
     * Parses the variable. Returns empty if it is not set.
     *
     * @throws IllegalArgumentException if a variable has an invalid value
     */
    public static Optional<StoreLocation> named(String variable, Map<String, String> environment) {
        return new Reading(variable, environment).place();
    }

    private record Reading(String variable, Map<String, String> environment) {
        private static final String ENDPOINT = "_ENDPOINT";
        private static final String PATH_STYLE = "_PATH_STYLE";
        private static final String ENCRYPTION = "_ENCRYPTION";

        private static final Pattern BUCKET =
                Pattern.compile("s3://([a-z0-9][a-z0-9.-]{1,61}[a-z0-9])(?:/([A-Za-z0-9!_.*'()/-]*))?");
        private static final Pattern SAFE_ENDPOINT = Pattern.compile("https://[^\\s/@?#]+/?");
        private static final Pattern LOCAL_ENDPOINT =
                Pattern.compile("http://(localhost|127(\\.\\d{1,3}){3}|\\[::1])(:\\d+)?/?");
        private static final Pattern ALGORITHM = Pattern.compile("AES256|aws:kms(:\\S+)?");

        Optional<StoreLocation> place() {
            var place = environment.getOrDefault(variable, "");
            if (place.startsWith("s3:")) {
                return Optional.of(new StoreLocation(Optional.empty(), Optional.of(bucket(place))));
            }
            for (var setting : new String[] {ENDPOINT, PATH_STYLE, ENCRYPTION}) {
                if (!environment.getOrDefault(variable + setting, "").isEmpty()) {
                    throw new IllegalArgumentException(variable + setting + " is set, but " + variable
                            + " is not a bucket URL (s3://BUCKET/PREFIX)");
                }
            }
            return place.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new StoreLocation(Optional.of(folder(place)), Optional.empty()));
        }

        private Path folder(String place) {
            var path = place.startsWith("file:") ? place.substring("file:".length()) : "";
            // Both file:/path and file:///path are in use.
            var absolute = path.startsWith("///") ? path.substring(2) : path;
            if (!absolute.startsWith("/") || absolute.startsWith("//")) {
                throw wrong(variable, place, "file:/PATH or s3://BUCKET/PREFIX", null);
            }
            return Path.of(absolute);
        }

        private S3Options bucket(String place) {
            var parts = BUCKET.matcher(place);
            if (!parts.matches()) {
                throw wrong(variable, place, "s3://BUCKET or s3://BUCKET/PREFIX", null);
            }
            var endpoint = endpoint();
            // Non-AWS stores rarely have a hostname for each bucket.
            var byDefault = endpoint.isPresent() ? "true" : "false";
            var pathStyle = environment.getOrDefault(variable + PATH_STYLE, byDefault);
            if (!pathStyle.equals("true") && !pathStyle.equals("false")) {
                throw wrong(variable + PATH_STYLE, pathStyle, "true or false", null);
            }
            var prefix = parts.group(2) == null ? "" : parts.group(2).replaceAll("/+", "/");
            return new S3Options(
                    parts.group(1), prefix.replaceAll("^/|/$", ""), endpoint, pathStyle.equals("true"), encryption());
        }

        /** Snapshots contain all of a cluster's secrets, so they must not cross a network unencrypted. */
        private Optional<URI> endpoint() {
            var text = environment.getOrDefault(variable + ENDPOINT, "");
            if (text.isEmpty()) {
                return Optional.empty();
            }
            if (!SAFE_ENDPOINT.matcher(text).matches()
                    && !LOCAL_ENDPOINT.matcher(text).matches()) {
                throw wrong(
                        variable + ENDPOINT,
                        text.replaceAll("//[^/]*@", "//…@"),
                        "https://HOST[:PORT]; http:// is only allowed for localhost because the stored data is sensitive",
                        null);
            }
            return Optional.of(URI.create(text));
        }

        private String encryption() {
            var text = environment.getOrDefault(variable + ENCRYPTION, "");
            if (!text.isEmpty() && !ALGORITHM.matcher(text).matches()) {
                throw wrong(variable + ENCRYPTION, text, "AES256, aws:kms or aws:kms:KEY", null);
            }
            return text;
        }

        private static IllegalArgumentException wrong(
                String name, String value, String wanted, @Nullable Exception cause) {
            return new IllegalArgumentException(name + " is \"" + value + "\", but must be " + wanted, cause);
        }
    }
}
