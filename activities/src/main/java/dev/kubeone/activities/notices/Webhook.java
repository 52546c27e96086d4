package dev.kubeone.activities.notices;

import dev.kubeone.hosts.Secret;
import dev.kubeone.model.json.Json;
import dev.kubeone.model.messages.RunNotice;
import dev.kubeone.model.plan.Finding;
import dev.kubeone.transfer.http.Http;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Posts notifications as JSON. As in GitHub webhooks, the {@value #SIGNATURE} header contains {@code sha256=} followed
 * by the hex HMAC-SHA256 of the body, keyed with the shared secret.
 */
public final class Webhook implements Notices {
    static final String SIGNATURE = "X-KubeOne-Signature";

    private static final String ALGORITHM = "HmacSHA256";
    private static final Duration LONGEST = Duration.ofSeconds(10);

    private final Http http = Http.ofProcess();
    private final URI url;
    private final Secret secret;

    public Webhook(URI url, Secret secret) {
        this.url = url;
        this.secret = secret;
    }

    /** The request body of a drift notification. */
    record Drift(String event, String cluster, List<Finding> found, List<String> gone) {}

    @Override
    public boolean listened() {
        return true;
    }

    @Override
    public void drift(String cluster, List<Finding> found, List<String> gone) throws IOException {
        post(new Drift("drift", cluster, found, gone));
    }

    @Override
    public void run(RunNotice notice) throws IOException {
        post(notice);
    }

    private void post(Object notice) throws IOException {
        var body = Json.MAPPER.writeValueAsBytes(notice);
        var request = HttpRequest.newBuilder(url)
                .header("Content-Type", "application/json")
                .header(SIGNATURE, "sha256=" + HexFormat.of().formatHex(signed(body)))
                .POST(BodyPublishers.ofByteArray(body));
        var status = http.status(request, LONGEST);
        if (status / 100 != 2) {
            throw new IOException("it responded with status " + status);
        }
    }

    private byte[] signed(byte[] body) {
        try {
            var mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(secret.reveal().getBytes(StandardCharsets.UTF_8), ALGORITHM));
            return mac.doFinal(body);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(ALGORITHM + " is not available", e);
        }
    }
}
