package dev.kubeone.activities.kubernetes.api;

import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import java.net.http.HttpClient;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;

/**
 * HTTP clients that verify the API server's certificate against a name that every such certificate has. A tunnel ends at
 * 127.0.0.1, which the certificates of an adopted cluster may lack. Fabric8's JDK client ignores tls-server-name.
 */
public final class NamedServerClients extends JdkHttpClientFactory {
    static final String SERVER_NAME = "kubernetes";

    @Override
    protected void additionalConfig(HttpClient.Builder builder) {
        var parameters = new SSLParameters();
        parameters.setProtocols(new String[] {"TLSv1.3", "TLSv1.2"});
        parameters.setServerNames(List.of(new SNIHostName(SERVER_NAME)));
        builder.sslParameters(parameters);
    }
}
