package dev.kubeone.steps.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.manifest.Proxy;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.check.ScratchHost;
import dev.kubeone.steps.os.OsCheck;
import dev.kubeone.steps.secrets.Secrets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostProxyTest {
    private static final String URL = "http://proxy.example.com:3128";
    private static final Proxy WITH_LOGIN = new Proxy(URL, URL, "10.0.0.0/8", "env:USER", "env:PASSWORD");
    private static final CheckFact OF_SYSTEM = CheckFact.of("os.proxy", URL, "intranet.example.com", URL);

    @TempDir
    private Path root;

    @Test
    void servicesGetBothSpellingsAndTheLogin() {
        assertThat(proxy(WITH_LOGIN).environmentFile())
                .contains("\nHTTP_PROXY=http://@@PROXY_LOGIN@@@proxy.example.com:3128\n", "\nno_proxy=10.0.0.0/8,");
        assertThat(proxy(Proxy.NONE).environmentFile()).isEmpty();
    }

    @Test
    void clusterTrafficBypassesTheProxyOfTheSystem() {
        var proxy = proxy(new Proxy("", "", "registry.example.com", "", ""), OF_SYSTEM);

        assertThat(proxy.environmentFile())
                .containsPattern("NO_PROXY=registry.example.com,intranet.example.com,.*192.0.2.10.*10.96.0.0/12")
                .doesNotContain("HTTP");
        assertThat(proxy.ofApiServer()).containsEntry("HTTPS_PROXY", URL);
    }

    @Test
    void thePackageManagerGetsItsOwnSyntax() {
        assertThat(proxy(new Proxy("", URL, "", "", "")).packageConfiguration())
                .hasValue("Acquire::https::Proxy \"" + URL + "\";\n");
        assertThat(proxy(WITH_LOGIN).packageConfiguration().orElseThrow().lines())
                .hasSize(2)
                .allMatch(line -> line.contains("//@@PROXY_LOGIN@@@proxy"));
        assertThat(proxy(Proxy.NONE).packageConfiguration()).isEmpty();
    }

    @Test
    void theApiServerGetsNoLoginAndReachesEveryAddressDirectly() {
        var variables = proxy(WITH_LOGIN).ofApiServer();

        assertThat(variables).contains(entry("HTTP_PROXY", URL), entry("HTTPS_PROXY", URL));
        assertThat(variables.get("NO_PROXY")).contains(",.svc,").endsWith(",0.0.0.0/0,::/0");
        assertThat(proxy(Proxy.NONE).ofApiServer()).isEmpty();
    }

    @Test
    void aLoginMayContainAnyCharacter() throws Exception {
        var user = Files.writeString(root.resolve("user"), "CORP\\ops");
        var password = Files.writeString(root.resolve("password"), "a b+@:$(é)'");

        assertThat(HostProxy.login("file:" + user, "file:" + password, Secrets.WITHOUT_KEY)
                        .get("PROXY_LOGIN")
                        .reveal())
                .isEqualTo("CORP%5Cops:a%20b%2B%40%3A%24%28%C3%A9%29%27");
    }

    @Test
    void aServiceIsOutdatedUntilItRunsWithWhatItsUnitHas() throws Exception {
        var builder = new ProcessBuilder("sleep", "60");
        builder.environment().keySet().retainAll(List.of("PATH"));
        builder.environment().putAll(Map.of("https_proxy", "http://ops:old@proxy", HostProxy.ID, "abc"));
        var service = builder.start();
        try {
            var host = new ScratchHost(root)
                    .command(
                            "systemctl",
                            "case $* in *MainPID*containerd) echo " + service.pid() + " ;; *MainPID*) echo 0 ;;"
                                    + " *EnvironmentFiles*) echo " + root + "/env '(ignore_errors=yes)' ;; esac");

            assertThat(host.file("/env", "https_proxy=http://ops:old@proxy")
                            .observe(OsCheck.OS)
                            .services())
                    .containsExactly(new OsCheck.Service("containerd", "abc"));
            assertThat(host.file("/env", "https_proxy=http://ops:new@proxy")
                            .observe(OsCheck.OS)
                            .services())
                    .containsExactly(new OsCheck.Service("containerd", "outdated"));
        } finally {
            service.destroy();
        }
    }

    private static HostProxy proxy(Proxy proxy, CheckFact... found) {
        var manifest = Example.manifest().toBuilder().proxy(proxy).build();
        var facts = Example.facts(
                manifest, host -> host.toBuilder().checks(List.of(found)).build());
        return new HostProxy(manifest, Example.wanted(manifest, facts).hosts().get(0));
    }
}
