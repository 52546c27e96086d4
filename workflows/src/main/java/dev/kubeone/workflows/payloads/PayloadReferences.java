package dev.kubeone.workflows.payloads;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import io.temporal.api.common.v1.Payload;
import io.temporal.api.sdk.v1.ExternalStorageReference;
import io.temporal.common.converter.DataConverterException;
import io.temporal.common.converter.ProtobufJsonPayloadConverter;
import org.jspecify.annotations.Nullable;

/**
 * The references that replace stored payloads in a history, in the format of Temporal's External Storage. Payloads are
 * addressed by digest, so identical content is stored once per workflow and is verified on retrieval.
 */
final class PayloadReferences {
    private static final ByteString TYPE = ByteString.copyFromUtf8("temporal.api.sdk.v1.ExternalStorageReference");
    private static final String DRIVER = "kubeone";
    private static final String OWNER = "owner";
    private static final String SHA256 = "sha256";

    private PayloadReferences() {}

    static boolean isReference(Payload payload) {
        return payload.getMetadataOrDefault("messageType", ByteString.EMPTY).equals(TYPE);
    }

    static PayloadStore.Key key(String owner, byte[] bytes) {
        return new PayloadStore.Key(owner, Sha256.hex(bytes));
    }

    static Payload to(PayloadStore.Key key, long size) {
        var reference = ExternalStorageReference.newBuilder()
                .setDriverName(DRIVER)
                .putClaimData(OWNER, key.owner())
                .putClaimData(SHA256, key.sha256())
                .build();
        return new ProtobufJsonPayloadConverter()
                .toData(reference).orElseThrow().toBuilder()
                        .addExternalPayloads(
                                Payload.ExternalPayloadDetails.newBuilder().setSizeBytes(size))
                        .build();
    }

    static Payload resolve(Payload reference, PayloadStore store) {
        var key = parse(reference);
        if (!key.sha256().matches("[0-9a-f]{64}")) {
            throw damaged(key, "its name is not a SHA-256 digest", null);
        }
        var bytes = store.get(key);
        if (!Sha256.hex(bytes).equals(key.sha256())) {
            throw damaged(key, "its content does not match its digest", null);
        }
        try {
            return Payload.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw damaged(key, "it is not a valid payload", e);
        }
    }

    private static PayloadStore.Key parse(Payload payload) {
        try {
            var reference = new ProtobufJsonPayloadConverter()
                    .fromData(payload, ExternalStorageReference.class, ExternalStorageReference.class);
            return new PayloadStore.Key(
                    reference.getClaimDataOrDefault(OWNER, ""), reference.getClaimDataOrDefault(SHA256, ""));
        } catch (DataConverterException e) {
            throw damaged(new PayloadStore.Key("", ""), "its reference cannot be read", e);
        }
    }

    private static OperatorException damaged(PayloadStore.Key key, String why, @Nullable Exception cause) {
        return FailureKind.RUNTIME.error(
                "read a payload",
                key.owner(),
                why + " (" + key.sha256() + ")",
                "restore the store from a backup, or terminate the run and start it again",
                cause);
    }
}
