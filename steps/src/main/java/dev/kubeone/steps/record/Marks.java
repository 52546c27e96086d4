package dev.kubeone.steps.record;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.kubeone.model.record.ClusterRecord;
import dev.kubeone.model.record.RunLock;
import java.util.Optional;

/**
 * The contents of a cluster's marks on one host. Each is "" if its file is missing.
 *
 * @param owner the name of the cluster that the host belongs to
 * @param node whether the host has any state of Kubernetes
 * @param silentSeconds since the lock was last written
 */
public record Marks(String owner, boolean node, String idText, String recordText, String lockText, long silentSeconds) {
    public static final String ID = "cluster-id";
    public static final String RECORD = "cluster.json";
    public static final String LOCK = "run-lock";

    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .build();

    /** Returns the ID of the host's cluster, or "". A host gets the ID before it joins, but it only counts from then on. */
    public String id() {
        return node && !owner.isEmpty() ? idText : "";
    }

    public Optional<ClusterRecord> record() {
        return parsed(recordText, ClusterRecord.class);
    }

    public Optional<RunLock> lock() {
        return parsed(lockText, RunLock.class);
    }

    /** A lock from the future counts too, or setting the host's clock back would keep it forever. */
    boolean lockIsSilent() {
        return Math.abs(silentSeconds) >= RunLock.SILENCE.toSeconds();
    }

    String content(String file) {
        return switch (file) {
            case ID -> idText;
            case RECORD -> recordText;
            case LOCK -> lockText;
            default -> throw new IllegalArgumentException("there is no mark named " + file);
        };
    }

    public static String text(Record value) {
        return JSON.valueToTree(value).toString();
    }

    /** A damaged file counts as missing, so that the next run replaces it with another control plane's copy. */
    private static <T> Optional<T> parsed(String text, Class<T> type) {
        try {
            return text.isEmpty() ? Optional.empty() : Optional.ofNullable(JSON.readValue(text, type));
        } catch (JsonProcessingException damaged) {
            return Optional.empty();
        }
    }
}
