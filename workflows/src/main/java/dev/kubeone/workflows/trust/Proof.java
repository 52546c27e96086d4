package dev.kubeone.workflows.trust;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import io.temporal.api.common.v1.Payload;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A signed statement, as it travels in the header of a request.
 *
 * @param statement the {@link Statement} as JSON: these very bytes are signed
 * @param namespace of the signature: the role that it was made for
 */
record Proof(String statement, String namespace, String signature) {
    static final String HEADER = "kubeone-proof";

    // Statements of newer clients may say more.
    private static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    static Proof of(Statement statement, Role role, Signer signer) {
        var text = json(statement);
        return new Proof(text, role.namespace(), signer.sign(role.namespace(), text.getBytes(StandardCharsets.UTF_8)));
    }

    /** The proof of a request, if it brings one. */
    static Optional<Proof> in(Map<String, Payload> header) {
        return Optional.ofNullable(header.get(HEADER))
                .map(payload -> read(payload.getData().toStringUtf8(), Proof.class));
    }

    /** The header with this proof in it. */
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

    /** What is said, once somebody who may say so has signed it; the principal is that of the key. */
    Proven proven(Role role, Signatures signatures) {
        if (!namespace.equals(role.namespace())) {
            throw new NotProvenException("the request is signed for " + namespace + ", but requires " + role.namespace());
        }
        var principal = signatures.principal(namespace, statement.getBytes(StandardCharsets.UTF_8), signature);
        return new Proven(read(statement, Statement.class), principal);
    }

    /** The principal that has signed this, for whichever role, provided that its key also has the given one. */
    String signerWith(Role role, Signatures signatures) {
        var principal = signatures.principal(namespace, statement.getBytes(StandardCharsets.UTF_8), signature);
        signatures.requireAllowed(role.namespace(), signature);
        return principal;
    }

    record Proven(Statement statement, String principal) {
        void mustSay(String what, String said, String actual) {
            if (!said.equals(actual)) {
                throw new NotProvenException("the signature is for " + what + " " + said + ", not for " + actual);
            }
        }
    }

    static String json(Object value) {
        try {
            return JSON.writeValueAsString(value);
        } catch (JsonProcessingException never) {
            throw new IllegalStateException(never);
        }
    }

    static <T> T read(String json, Class<T> type) {
        try {
            return JSON.readValue(json, type);
        } catch (JsonProcessingException broken) {
            throw new NotProvenException("the signature header is malformed", broken);
        }
    }
}
