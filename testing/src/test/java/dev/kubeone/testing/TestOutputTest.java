package dev.kubeone.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

@Isolated("it replaces System.out")
class TestOutputTest {
    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class Example {
        @BeforeAll
        static void prepare() {
            System.out.println("setup");
        }

        @Test
        void aPassingOne() {
            System.out.println("passing");
        }

        @Test
        void theFailingOne() {
            System.out.println("failing");
            CompletableFuture.runAsync(() -> System.err.println("its thread")).join();
            throw new AssertionError("as intended", new IllegalStateException("why"));
        }
    }

    @Test
    void onlyAFailingTestShowsItsOutputAndThatOfItsSetup() {
        assertThat(printed(true)).isEqualToNormalizingNewlines("""
                Output of dev.kubeone.testing.TestOutputTest$Example theFailingOne():
                setup
                failing
                its thread
                Caused by: java.lang.IllegalStateException: why

                """);
    }

    @Test
    void everythingIsShownOnRequest() {
        assertThat(printed(false).lines())
                .containsExactly(
                        "setup",
                        "passing",
                        "failing",
                        "Output of " + Example.class.getName() + " theFailingOne():",
                        "Caused by: java.lang.IllegalStateException: why",
                        "");
    }

    private static String printed(boolean held) {
        var printed = new ByteArrayOutputStream();
        var original = System.out;
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            LauncherFactory.create(LauncherConfig.builder()
                            .enableTestExecutionListenerAutoRegistration(false)
                            .build())
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(selectClass(Example.class))
                                    .enableImplicitConfigurationParameters(false)
                                    .build(),
                            new TestOutput(held));
        } finally {
            System.setOut(original);
        }
        return printed.toString(StandardCharsets.UTF_8);
    }
}
