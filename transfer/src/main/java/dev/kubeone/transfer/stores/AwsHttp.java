package dev.kubeone.transfer.stores;

import dev.kubeone.transfer.http.Http;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpService;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.utils.AttributeMap;

/**
 * Gives every client of the AWS SDK the shared proxy and CAs, including the STS and SSO clients that its credential
 * providers build. The SDK instantiates this class by name.
 */
public final class AwsHttp implements SdkHttpService {
    private static final Duration SILENCE = Duration.ofSeconds(60);
    private static final Http HTTP = Http.ofProcess();

    /** Applies to the clients that are built afterward. */
    static void install() {
        System.setProperty(SdkSystemSetting.SYNC_HTTP_SERVICE_IMPL.property(), AwsHttp.class.getName());
    }

    @Override
    public SdkHttpClient.Builder<?> createHttpClientBuilder() {
        return new Clients();
    }

    private static final class Clients implements SdkHttpClient.Builder<Clients> {
        @Override
        public SdkHttpClient buildWithDefaults(AttributeMap defaults) {
            return UrlConnectionHttpClient.create(AwsHttp::connection);
        }
    }

    private static HttpURLConnection connection(URI url) {
        try {
            var connection = HTTP.connection(url);
            connection.setReadTimeout((int) SILENCE.toMillis());
            return connection;
        } catch (IOException e) {
            throw SdkClientException.create(e.getMessage(), e);
        }
    }
}
