package dev.kubeone.helm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.marcnuri.helm.jni.NativeLibrary;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlatformLibraryTest {
    /** The names that the five providers of helm-java 0.0.21 report. */
    private static final List<String> PUBLISHED = List.of(
            "helm-windows-4.0-amd64.dll",
            "helm-darwin-10.12-amd64.dylib",
            "helm-darwin-10.12-arm64.dylib",
            "helm-linux-amd64.so",
            "helm-linux-arm64.so");

    @ParameterizedTest
    @CsvSource({
        "Linux,    amd64,   helm-linux-amd64.so",
        "Linux,    aarch64, helm-linux-arm64.so",
        "Mac OS X, x86_64,  helm-darwin-10.12-amd64.dylib",
        "Mac OS X, aarch64, helm-darwin-10.12-arm64.dylib"
    })
    void selectsTheLibraryOfThePlatform(String system, String architecture, String binary) {
        assertThat(new PlatformLibrary(system, architecture, PUBLISHED).getBinaryName())
                .isEqualTo(binary);
    }

    @Test
    void thePackagedLibrariesHaveThePublishedNames() {
        assertThat(PlatformLibrary.packaged()).isNotEmpty().isSubsetOf(PUBLISHED);
    }

    @Test
    void precedesTheProvidersOfHelmJava() {
        assertThat(NativeLibrary.getInstance()).isInstanceOf(PlatformLibrary.class);
    }

    @ParameterizedTest
    @CsvSource({"Linux, aarch64", "Mac OS X, x86_64", "FreeBSD, amd64"})
    void neverLoadsTheLibraryOfAnotherPlatform(String system, String architecture) {
        assertThatThrownBy(new PlatformLibrary(system, architecture, List.of("helm-linux-amd64.so"))::load)
                .hasMessageContainingAll("contains only [helm-linux-amd64.so]", "-Pall-platforms");
    }

    @Test
    void aLibraryThatCannotBeLoadedIsReportedWithItsRequirements() {
        assertThatThrownBy(new PlatformLibrary("Linux", "none", List.of("helm-linux-none.so"))::load)
                .hasMessageContainingAll("helm-linux-none.so", "glibc", "noexec", "-Djava.io.tmpdir=")
                .hasMessageNotContaining("\n");
    }
}
