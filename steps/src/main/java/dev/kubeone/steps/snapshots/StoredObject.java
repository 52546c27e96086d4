package dev.kubeone.steps.snapshots;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Map;
import java.util.regex.Pattern;

/** A value as the API server stores it in etcd. The field numbers are those of Kubernetes' generated.proto files. */
public final class StoredObject {
    private static final String PROTOBUF = "k8s\0";
    private static final Pattern ENCRYPTED = Pattern.compile("k8s:enc:(\\w+):v\\d:([^:]+):");
    private static final int LONGEST_PREFIX = 512;

    private final ByteBuffer value;
    private final String start;

    StoredObject(ByteBuffer value) {
        this.value = value;
        this.start = ISO_8859_1
                .decode(value.slice(0, Math.min(LONGEST_PREFIX, value.limit())))
                .toString();
    }

    /** Returns the UID of an object in base64, or "" if it is absent or not readable. */
    public static String uid(String base64) {
        return new StoredObject(ByteBuffer.wrap(Base64.getDecoder().decode(base64))).uid();
    }

    String uid() {
        return object().field(1).field(5).text();
    }

    /** Returns the provider and name of the key, such as "secretbox:kubeone-1", or "" if the value is not encrypted. */
    String encryptionKey() {
        var prefix = ENCRYPTED.matcher(start);
        return prefix.lookingAt() ? prefix.group(1) + ":" + prefix.group(2) : "";
    }

    /** If not, all fields are empty. */
    public boolean readable() {
        return start.startsWith(PROTOBUF);
    }

    public Map<String, String> labels() {
        return object().field(1).map(11);
    }

    public Map<String, String> annotations() {
        return object().field(1).map(12);
    }

    /** Returns an entry of a ConfigMap, or "". */
    public String data(String key) {
        return object().map(2).getOrDefault(key, "");
    }

    public Protobuf object() {
        return new Protobuf(value.duplicate().position(readable() ? PROTOBUF.length() : value.limit())).field(2);
    }
}
