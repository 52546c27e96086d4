package dev.kubeone.transfer.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProxiesTest {
    private static Optional<Proxies.Server> proxy(String url, Map<String, String> environment) throws IOException {
        return new Proxies(environment).of(URI.create(url));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                         | https://example.com        | true
            ''                         | https://localhost:8443     | false
            ''                         | https://127.0.0.2          | false
            ''                         | https://[::1]:8443         | false
            *                          | https://example.com        | false
            example.com                | https://EXAMPLE.com        | false
            example.com                | https://a.example.com      | false
            example.com                | https://badexample.com     | true
            .example.com               | https://example.com        | true
            *.example.com              | https://a.b.example.com    | false
            'other, example.com:443,'  | https://example.com        | false
            example.com:8443           | https://example.com        | true
            192.0.2.0/25               | https://192.0.2.127        | false
            192.0.2.0/25               | https://192.0.2.128        | true
            192.0.2.0/99               | https://192.0.2.0          | true
            0.0.0.0/0                  | https://example.com        | true
            2.1                        | https://192.0.2.1          | true
            192.0.2.1:443              | https://192.0.2.1          | false
            2001:db8::/32              | https://[2001:db8::5]      | false
            2001:db8:0::5              | https://[2001:db8::5]      | false
            [2001:db8::5]:80           | https://[2001:db8::5]      | true
            """)
    void noProxyMeansWhatItDoesInGo(String entries, String url, boolean proxied) throws IOException {
        assertThat(proxy(url, Map.of("HTTPS_PROXY", "proxy:3128", "no_proxy", entries))
                        .isPresent())
                .isEqualTo(proxied);
    }

    @Test
    void eachSchemeHasItsVariableAndUppercaseTakesPrecedence() throws IOException {
        var environment = Map.of(
                "HTTPS_PROXY", "http://upper:1/", "https_proxy", "lower:2", "HTTP_PROXY", "", "http_proxy", "plain");

        assertThat(proxy("https://example.com", environment).orElseThrow())
                .hasToString("the proxy upper:1 of HTTPS_PROXY");
        assertThat(proxy("http://example.com", environment).orElseThrow())
                .hasToString("the proxy plain:80 of http_proxy");
        assertThat(proxy("https://example.com", Map.of("HTTP_PROXY", "plain"))).isEmpty();
    }

    @Test
    void credentialsArePercentDecoded() throws IOException {
        var server = proxy("https://example.com", Map.of("HTTPS_PROXY", "http://corp%5Cbob:a+b%40c:@%@proxy:3128"))
                .orElseThrow();

        assertThat(List.of(server.user(), server.password(), server.host()))
                .containsExactly("corp\\bob", "a+b@c:@%", "proxy");
    }

    @ParameterizedTest
    @ValueSource(strings = {"socks4://bob:marker@proxy:1080", "bob:marker@proxy:99999", "bob:marker"})
    void anUnusableProxyIsReportedWithoutItsPassword(String value) {
        assertThatThrownBy(() -> proxy("https://example.com", Map.of("https_proxy", value)))
                .hasMessageStartingWith("https_proxy must have the form http://")
                .hasMessageNotContaining("marker");
    }
}
