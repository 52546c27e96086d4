package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.kubeone.lab.chain.Chain;
import dev.kubeone.steps.render.Yaml;
import dev.kubeone.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** Runs Kubernetes' conformance tests against a cluster with default settings. Needs {@code lab mirror-conformance}. */
@OnLabHosts
@Isolated("the suite needs both cores")
@Tag(Tier.RELEASE)
class ConformanceE2E {
    private static final Path SUITE = Path.of(
            System.getenv().getOrDefault("LAB_CACHE", "/var/cache/kubeone-lab"), "build/conformance-v" + Chain.CURRENT);

    @Test
    @Timeout(value = 140, unit = TimeUnit.MINUTES)
    void aDefaultClusterPassesTheConformanceTests() throws IOException {
        assertThat(SUITE.resolve("e2e.test"))
                .as("the suite; to build it, run: lab/lab mirror-conformance")
                .exists();
        try (var cluster = new LabCluster(1, 2, Map.of())) {
            var manifest = cluster.hosts().lab(Map.of("LAB_KUBERNETES", Chain.CURRENT), "manifest", "conformance");
            cluster.install(cluster.write("conformance", manifest)).mustSucceed();
            var directory = cluster.folder();
            cluster.client(
                            "kubeconfig",
                            "conformance",
                            "-o",
                            directory.resolve("kubeconfig").toString())
                    .mustSucceed();

            var results = new TreeMap<String, String>();
            results.putAll(run(directory, "parallel", "Conformance && !Serial", 10));
            results.putAll(run(directory, "serial", "Conformance && Serial", 1));

            var listed = Yaml.read(Files.readString(SUITE.resolve("conformance.yaml")))
                    .size();
            System.out.println(results.size() + " of " + listed + " conformance tests ran");
            assertThat(results.size()).as("tests that ran").isPositive().isEqualTo(listed);
            results.values().removeIf("passed"::equals);
            assertThat(results)
                    .as("failed tests; the reports are in " + directory)
                    .isEmpty();
        }
    }

    /** Returns "passed" or the failure, by test. */
    private static Map<String, String> run(Path directory, String name, String labels, int processes)
            throws IOException {
        var report = directory.resolve(name + ".json");
        var command = new ArrayList<>(List.of("env", "-C", directory.toString()));
        command.addAll(List.of(
                SUITE.resolve("ginkgo").toString(),
                "--procs=" + processes,
                "--label-filter=" + labels,
                "--timeout=60m",
                "--no-color",
                "--silence-skips",
                "--output-dir=" + directory,
                "--json-report=" + report.getFileName(),
                SUITE.resolve("e2e.test").toString(),
                "--",
                "--kubeconfig=" + directory.resolve("kubeconfig"),
                "--kubectl-path=" + SUITE.resolve("kubectl"),
                "--provider=skeleton"));
        try (var suite = Program.start(Map.of(), command)) {
            var ended = suite.await(Duration.ofMinutes(65));
            assertThat(report).as(ended::output).exists();
            System.out.println(name + " conformance tests: " + ended.took().toSeconds() + " s");
        }
        var results = new TreeMap<String, String>();
        for (var test : new ObjectMapper().readTree(report.toFile()).at("/0/SpecReports")) {
            var state = test.path("State").asText();
            var isTest = test.path("LeafNodeType").asText().equals("It");
            if (!state.equals("skipped") && (isTest || !state.equals("passed"))) {
                results.put(
                        test.path("ContainerHierarchyTexts") + " "
                                + test.path("LeafNodeText").asText(),
                        state.equals("passed")
                                ? state
                                : test.at("/Failure/Message").asText(state));
            }
        }
        return results;
    }
}
