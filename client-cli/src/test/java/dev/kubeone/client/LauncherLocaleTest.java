package dev.kubeone.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The launchers start Java with UTF-8 file names, arguments and variables, whatever the locale. */
class LauncherLocaleTest {
    private static final Path FUNCTIONS = Path.of("../distribution/src/bin/java.sh");

    @ParameterizedTest
    @ValueSource(strings = {"LANG=", "LC_ALL=C", "LC_ALL=POSIX", "LANG=xx_XX.UTF-8"})
    void javaUsesUtf8(String locale) throws IOException {
        var script = "home=.; . " + FUNCTIONS + "; find_java; exec \"$java\" -XshowSettings:properties -version";
        var process = new ProcessBuilder(
                        "env",
                        "-i",
                        "PATH=" + System.getenv("PATH"),
                        "JAVA_HOME=" + System.getProperty("java.home"),
                        locale,
                        "sh",
                        "-euc",
                        script)
                .redirectErrorStream(true)
                .start();

        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("sun.jnu.encoding = UTF-8", "file.encoding = UTF-8");
    }
}
