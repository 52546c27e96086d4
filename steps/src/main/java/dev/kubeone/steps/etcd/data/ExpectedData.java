package dev.kubeone.steps.etcd.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Optional;

/** The inputs of expected.sh: what a member must report after its data was replaced. Plans of earlier releases have neither. */
public record ExpectedData(Optional<String> expectedClusterId, Optional<String> expectedRevision) {
    /** @param clusterId an unsigned decimal number, or "" if it is unknown */
    public static ExpectedData of(String clusterId, long revision) {
        return new ExpectedData(Optional.of(clusterId), Optional.of(Long.toString(revision)));
    }

    /** etcd derives each member's ID from its peer URL and the token, and the cluster's ID from the sorted member IDs. */
    public static ExpectedData restored(String token, List<String> peerUrls, long revision) {
        var members = new byte[peerUrls.size() * Long.BYTES];
        peerUrls.stream()
                .map(url -> id((url + token).getBytes(UTF_8)))
                .sorted(Long::compareUnsigned)
                .forEachOrdered(ByteBuffer.wrap(members)::putLong);
        return of(Long.toUnsignedString(id(members)), revision);
    }

    private static long id(byte[] content) {
        try {
            return ByteBuffer.wrap(MessageDigest.getInstance("SHA-1").digest(content))
                    .getLong();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-1", e);
        }
    }
}
