package dev.kubeone.transfer.stores;

import java.net.URI;
import java.util.Optional;

/**
 * The location and settings of an S3-compatible store. Credentials are resolved at the time of use by
 * {@link S3Credentials}.
 *
 * @param prefix the key prefix without leading or trailing slashes, or ""
 * @param endpoint the store's URL; empty for AWS, where the region determines it
 * @param pathStyle whether the bucket is in the path instead of the hostname, as most non-AWS stores require
 * @param encryption the server-side encryption: "" for the bucket default, "AES256", "aws:kms" or "aws:kms:KEY"
 */
public record S3Options(String bucket, String prefix, Optional<URI> endpoint, boolean pathStyle, String encryption) {
    private static final String KMS = "aws:kms";

    /** Describes the bucket and endpoint for messages. */
    public String where() {
        return "s3://" + bucket + endpoint.map(address -> " at " + address).orElse("");
    }

    /** Returns the object key for a path. */
    public String under(String path) {
        return (prefix.isEmpty() ? "" : prefix + "/") + path;
    }

    /** Returns the encryption algorithm without the key name. */
    public Optional<String> algorithm() {
        return Optional.of(encryption.startsWith(KMS) ? KMS : encryption).filter(name -> !name.isEmpty());
    }

    /** Returns the KMS key, if one is specified. */
    public Optional<String> kmsKey() {
        return Optional.of(encryption)
                .filter(text -> text.startsWith(KMS + ":"))
                .map(text -> text.substring(KMS.length() + 1));
    }
}
