package dev.kubeone.workflows.payloads;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import io.temporal.api.common.v1.Payload;
import io.temporal.api.common.v1.Payloads;
import io.temporal.api.sdk.v1.ExternalStorageReference;
import io.temporal.failure.ApplicationFailure;
import io.temporal.payload.storage.ExternalStorage;
import io.temporal.payload.storage.StorageDriver;
import io.temporal.payload.storage.StorageDriverClaim;
import io.temporal.payload.storage.StorageDriverRetrieveContext;
import io.temporal.payload.storage.StorageDriverStoreContext;
import io.temporal.payload.storage.StorageDriverTargetInfo;
import io.temporal.payload.storage.StorageDriverWorkflowInfo;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Offloads payloads that are too large for a history. Payloads are addressed by digest, so identical content is stored
 * once per workflow and is verified on retrieval.
 */
public final class LargePayloads implements StorageDriver {
    /** The metadata key of payloads that are never offloaded, such as responses that are polled every second. */
    public static final String INLINE = "inline";

    /** A history is limited to 50 MB, so payloads above this size are offloaded. */
    private static final int LARGE = 128 * 1024;

    /** Temporal limits payloads to 2 MB, and schedules cannot refer to a store. */
    public static final int MOST_INLINE = 1_900_000;

    private static final ByteString REFERENCE =
            ByteString.copyFromUtf8(ExternalStorageReference.getDescriptor().getFullName());
    private static final String NAME = "kubeone";
    /** The owner of payloads for which the SDK provides no workflow ID. */
    static final String NOBODY = "nobody";

    private static final String OWNER = "owner";
    private static final String SHA256 = "sha256";

    private final PayloadStore store;

    private LargePayloads(PayloadStore store) {
        this.store = store;
    }

    /** Offloads large payloads to the given store. */
    public static ExternalStorage in(PayloadStore store) {
        return storage(store, LARGE);
    }

    /** Offloads nothing, and rejects payloads above the server's limit with a clear error. */
    public static ExternalStorage nowhere() {
        return storage(new NoPayloadStore(), MOST_INLINE);
    }

    private static ExternalStorage storage(PayloadStore store, int threshold) {
        var driver = new LargePayloads(store);
        return ExternalStorage.newBuilder()
                .setDrivers(List.of(driver))
                .setDriverSelector((context, payload) -> payload.containsMetadata(INLINE) ? null : driver)
                .setPayloadSizeThreshold(threshold)
                .build();
    }

    /** Resolves references to offloaded payloads, for callers that read histories without the SDK. */
    public static Payloads resolved(Payloads payloads, ExternalStorage storage) {
        var whole = Payloads.newBuilder();
        payloads.getPayloadsList().forEach(payload -> whole.addPayloads(resolved(payload, storage)));
        return whole.build();
    }

    private static Payload resolved(Payload payload, ExternalStorage storage) {
        if (!payload.getMetadataOrDefault("messageType", ByteString.EMPTY).equals(REFERENCE)) {
            return payload;
        }
        return driver(storage)
                .orElseThrow(() -> new IllegalStateException("the client has no payload storage driver"))
                .get(claim(payload));
    }

    private static Optional<LargePayloads> driver(ExternalStorage storage) {
        return Stream.ofNullable(storage)
                .flatMap(any -> any.getDrivers().stream())
                .filter(LargePayloads.class::isInstance)
                .map(LargePayloads.class::cast)
                .findFirst();
    }

    static Optional<PayloadStore> storeOf(ExternalStorage storage) {
        return driver(storage).map(driver -> driver.store);
    }

    private static Map<String, String> claim(Payload reference) {
        try {
            var claim = new TreeMap<String, String>();
            new ObjectMapper()
                    .readTree(reference.getData().toByteArray())
                    .path("claimData")
                    .properties()
                    .forEach(field -> claim.put(field.getKey(), field.getValue().asText()));
            return claim;
        } catch (IOException e) {
            throw damaged(new PayloadStore.Key("", ""), "its reference cannot be read", e);
        }
    }

    /** Returns whether the SDK failed to store or retrieve an activity's input or result. */
    public static boolean failed(ApplicationFailure failure) {
        return "ExternalStorageTaskFailure".equals(failure.getType());
    }

    @Override
    public String getName() {
        return NAME;
    }

    @Override
    public String getType() {
        return NAME + ".sha256";
    }

    @Override
    public CompletableFuture<List<StorageDriverClaim>> store(
            StorageDriverStoreContext context, List<Payload> payloads) {
        // Synchronous, because the caller waits for the result anyway.
        return CompletableFuture.completedFuture(payloads.stream()
                .map(payload -> put(owner(context.getTarget()), payload.toByteArray()))
                .toList());
    }

    private StorageDriverClaim put(String owner, byte[] bytes) {
        var key = new PayloadStore.Key(owner, digest(bytes));
        store.put(key, bytes);
        return new StorageDriverClaim(Map.of(OWNER, key.owner(), SHA256, key.sha256()));
    }

    private static String owner(StorageDriverTargetInfo target) {
        return target instanceof StorageDriverWorkflowInfo workflow && workflow.getId() != null
                ? workflow.getId()
                : NOBODY;
    }

    @Override
    public CompletableFuture<List<Payload>> retrieve(
            StorageDriverRetrieveContext context, List<StorageDriverClaim> claims) {
        return CompletableFuture.completedFuture(
                claims.stream().map(claim -> get(claim.getClaimData())).toList());
    }

    private Payload get(Map<String, String> claim) {
        var key = new PayloadStore.Key(claim.getOrDefault(OWNER, ""), claim.getOrDefault(SHA256, ""));
        if (!key.sha256().matches("[0-9a-f]{64}")) {
            throw damaged(key, "its name is not a SHA-256 digest", null);
        }
        var bytes = store.get(key);
        if (!digest(bytes).equals(key.sha256())) {
            throw damaged(key, "its content does not match its digest", null);
        }
        try {
            return Payload.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw damaged(key, "it is not a valid payload", e);
        }
    }

    private static OperatorException damaged(PayloadStore.Key key, String why, @Nullable Exception cause) {
        return new OperatorException(
                new Failure(
                        FailureKind.RUNTIME,
                        "read a payload",
                        key.owner(),
                        why + " (" + key.sha256() + ")",
                        "restore the store from a backup, or terminate the run and start it again"),
                cause);
    }

    private static String digest(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException every) {
            throw new IllegalStateException("SHA-256 is not available", every);
        }
    }
}
