package dev.kubeone.steps.packages;

import static dev.kubeone.steps.packages.PackagesCheck.PACKAGES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.check.ScratchHost;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PackagesCheckTest {
    private ScratchHost host;

    @BeforeEach
    void host(@TempDir Path root) {
        host = new ScratchHost(root);
    }

    @Test
    void aPinAndAShadowingBinaryAreFound() {
        host.command("dpkg-query", "true")
                .command("apt-get", "true")
                .command("curl", "true")
                .file("/etc/apt/preferences.d/no", "Package: kubelet\nPin: release *\nPin-Priority: -1\n")
                .file("/usr/local/bin/crictl", "");

        var facts = host.observe(PACKAGES);

        assertThat(facts.pins()).containsExactly(new PackagesCheck.Pin("kubelet", "/etc/apt/preferences.d/no"));
        assertThat(facts.shadowing()).containsExactly("/usr/local/bin/crictl");
        assertThat(host.messages())
                .anyMatch(text -> text.startsWith("PackagesPinned: "))
                .anyMatch(text -> text.contains("/usr/local/bin/crictl"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        0.000000 | 99 | the host cannot reach https://example.test (Timed out)
        0.004000 | 99 | could not check https://example.test (connected, but no response within 30 s)
        0.004000 | 30 | ''
        0.000000 | 30 | ''
        """)
    void aSlowSourceIsNotReportedAsBlocked(String connected, int neededSeconds, String blocker) {
        host.input("SOURCES", "https://example.test")
                .command("dpkg-query", "true")
                .command("apt-get", "true")
                .command(
                        "curl",
                        "[[ $* == *'--max-time %d '* ]] || { echo 'curl: (28) Timed out'; echo 000 %s; return 28; }"
                                .formatted(neededSeconds, connected))
                .observe(PACKAGES);

        assertThat(host.messages().stream().filter(text -> text.startsWith("SourcesReachable")))
                .isEqualTo(blocker.isEmpty() ? List.of() : List.of("SourcesReachable: " + blocker));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        apt/sources.list.d/a.list    | true  | deb https://apt.kubernetes.io/ kubernetes-xenial main;# deb https://example.test/ /
        apt/sources.list.d/a.list    | true  | deb [arch=amd64] https://packages.cloud.google.com/apt kubernetes-xenial main
        apt/sources.list.d/a.sources | true  | Types: deb;URIs: https://pkgs.k8s.io/core:/stable:/v1.30/deb/
        yum.repos.d/a.repo           | true  | [k8s];baseurl=https://packages.cloud.google.com/yum/repos/kubernetes-el7-x86_64
        apt/sources.list.d/a.list    | false | deb https://packages.cloud.google.com/apt cloud-sdk main
        apt/sources.list.d/a.list    | false | deb https://pkgs.k8s.io/core:/stable:/v1.33/deb/ /
        apt/sources.list.d/a.list    | false | deb https://apt.kubernetes.io/ kubernetes-xenial main;deb https://example.test/ /
        apt/sources.list.d/a.list    | false | ;# deb https://apt.kubernetes.io/ kubernetes-xenial main
        """)
    void aFileIsRetiredOnlyIfAllItsSourcesAre(String path, boolean retired, String lines) {
        host.command("dpkg-query", "true")
                .command("apt-get", "true")
                .command("curl", "true")
                .file("/etc/os-release", path.startsWith("yum") ? "ID=rocky\n" : "ID=debian\n")
                .file("/etc/" + path, lines.replace(';', '\n'));

        assertThat(host.observe(PACKAGES).retiredSources()).isEqualTo(retired ? List.of("/etc/" + path) : List.of());
    }
}
