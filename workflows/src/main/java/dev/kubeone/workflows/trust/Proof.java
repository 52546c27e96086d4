package dev.kubeone.workflows.trust;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import dev.kubeone.model.json.Json;
import io.temporal.api.common.v1.Payload;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A signed statement, sent in a request header.
 *
 * @param statement the {@link Statement} as JSON; these exact bytes are signed
 * @param namespace the signature namespace, which identifies the role
 */
record Proof(String statement, String namespace, String signature) {
    static final String HEADER = "kubeone-proof";

    // Statements from newer clients may have additional fields.
    private static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    static Proof of(Statement statement, Role role, Signer signer) {
        var text = json(statement);
        return new Proof(text, role.namespace(), signer.sign(role.namespace(), text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Returns the proof in a request header, if present. */
    static Optional<Proof> in(Map<String, Payload> header) {
        return Optional.ofNullable(header.get(HEADER))
                .map(payload -> read(payload.getData().toStringUtf8(), Proof.class));
    }

    /** Returns a copy of the header with this proof added. */
    Map<String, Payload> into(Map<String, Payload> header) {
        var all = new HashMap<>(header);
        all.put(
                HEADER,
                Payload.newBuilder()
                        .putMetadata("encoding", ByteString.copyFromUtf8("json/plain"))
                        .setData(ByteString.copyFromUtf8(json(this)))
                        .build());
        return all;
    }

    /** Verifies the signature for the role, and returns the statement with the key's principal. */
    Proven proven(Role role, Signatures signatures) {
        if (!namespace.equals(role.namespace())) {
            throw new NotProvenException(
                    "the request is signed for " + namespace + ", but requires " + role.namespace());
        }
        var principal = signatures.principal(namespace, statement.getBytes(StandardCharsets.UTF_8), signature);
        return new Proven(read(statement, Statement.class), principal);
    }

    /** Returns the signer, regardless of the role signed for, provided that its key also has the given role. */
    String signerWith(Role role, Signatures signatures) {
        var principal = signatures.principal(namespace, statement.getBytes(StandardCharsets.UTF_8), signature);
        signatures.requireAllowed(role.namespace(), signature);
        return principal;
    }

    record Proven(Statement statement, String principal) {
        void mustSay(String what, String signed, String actual) {
            if (!signed.equals(actual)) {
                throw new NotProvenException("the signature is for " + what + " " + signed + ", not for " + actual);
            }
        }
    }

    static String json(Object value) {

        return Json.text(JSON, value);
    }

    static <T> T read(String json, Class<T> type) {
        try {
            return JSON.readValue(json, type);
        } catch (JsonProcessingException broken) {
            throw new NotProvenException("the signature header is malformed", broken);
        }
    }
}
