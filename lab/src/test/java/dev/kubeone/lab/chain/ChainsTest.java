package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.lab.Checkout;
import dev.kubeone.steps.render.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps the nightly tier small, and on the releases that users run. */
class ChainsTest {
    private static final int MOST_INSTALLS = 6;
    private static final String TESTS = "src/test/java";
    private static final List<Chain> CHAINS = List.of(
            new EverydayChainE2E(),
            new UpgradesChainE2E(),
            new RecoveryChainE2E(),
            new AdoptedChainE2E(),
            new SystemsChainE2E(),
            new SmallChainE2E());
    private static final Pattern STARTS_HOSTS =
            Pattern.compile("new Lab(Cluster|Hosts)\\(|LabHosts\\.(second|with)\\(|hosts\\.start\\(");

    /** {@link ChainRun} checks that a chain installs only once. */
    @Test
    void onlySixChainsInstallAClusterEveryNight() throws IOException {
        assertThat(classes(source ->
                        source.matches("(?s).*\nclass \\w+ extends Chain .*") && !source.contains("Tier.RELEASE")))
                .hasSizeLessThanOrEqualTo(MOST_INSTALLS)
                .hasSameElementsAs(CHAINS.stream()
                        .map(chain -> chain.getClass().getSimpleName())
                        .toList());
        assertThat(classes(source -> STARTS_HOSTS.matcher(source).find()
                        && source.matches("(?s).*(Tag\\(Tier.(NIGHTLY|CHAIN)|extends Scenario ).*")))
                .as(
                        "A new lab check is a scenario in a chain. Only these classes start hosts, and all but Chain leave them without a cluster.")
                .containsExactlyInAnyOrder(
                        "Chain",
                        "ChangingRepositoryE2E",
                        "HostUpdatesE2E",
                        "RefusedInstallE2E",
                        "RegistryCredentialsE2E");
    }

    @Test
    void everyScenarioIsInExactlyOneChain() throws IOException {
        var nightly = CHAINS.stream().flatMap(chain -> chain.scenarios().stream());
        // The other scenarios of these classes are from the nightly chains.
        var release = Stream.of(
                        new CaRotationE2E().scenarios().stream().skip(1),
                        new RescueE2E().scenarios().stream(),
                        new TakeoverE2E()
                                .scenarios().stream()
                                        .filter(scenario -> !scenario.name().equals("RotateEncryptionKey")))
                .flatMap(own -> own);

        assertThat(Stream.concat(nightly, release).map(Scenario::name))
                .containsExactlyInAnyOrderElementsOf(
                        classes(source -> source.matches("(?s).*\nfinal class \\w+ extends Scenario .*")));
    }

    @Test
    void theChainsRunTheReadmesReleaseAndEndOnTheNewest() {
        assertThat(Yaml.read(InstallReadmeManifest.readme())
                        .at("/versions/kubernetes")
                        .asText())
                .isEqualTo(Chain.CURRENT);
        assertThat(Yaml.read(Checkout.read("catalog/src/main/resources/catalog/kubernetes.yaml"))
                        .path("releases")
                        .findValuesAsText("newest"))
                .endsWith(Chain.CURRENT, Chain.NEWEST);
        assertThat(Checkout.read("lab/lib/settings.sh"))
                .contains("readme_version=v" + Chain.CURRENT + "\n", "newest_version=v" + Chain.NEWEST + "\n");
    }

    @Test
    void theScriptAndTheTestingGuideListEveryChain() {
        var names = CHAINS.stream().map(Chain::name).toList();

        assertThat(Checkout.read(".ci/run")).contains("chains=(" + String.join(" ", names) + ")");
        assertThat(Checkout.read("docs/contributing/testing.md"))
                .contains(names.stream().map(name -> "\n| `" + name + "` | ").toList());
    }

    @Test
    void theTestingGuideListsEveryReleaseClass() throws IOException {
        var rows =
                Pattern.compile("(?m)^\\| `(\\w+(?:IT|E2E))` ").matcher(Checkout.read("docs/contributing/testing.md"));
        var tagged = new ArrayList<String>();
        try (var modules = Files.newDirectoryStream(Checkout.ROOT, module -> Files.exists(module.resolve(TESTS)))) {
            for (var module : modules) {
                tagged.addAll(classes(module, source -> source.contains("(Tier.RELEASE)")));
            }
        }

        assertThat(rows.results().map(row -> row.group(1))).isNotEmpty().containsExactlyInAnyOrderElementsOf(tagged);
    }

    @Test
    void aRerunSelectsOneScenarioOrTheRest() {
        var all = new RecoveryChainE2E().scenarios();

        assertThat(Chain.select(all, "")).isEqualTo(all);
        assertThat(Chain.select(all, all.get(1).name())).containsExactly(all.get(1));
        assertThat(Chain.select(all, all.get(1).name() + "..")).isEqualTo(all.subList(1, all.size()));
        assertThatThrownBy(() -> Chain.select(all, "Other"))
                .hasMessageContainingAll("no scenario Other", all.get(0).name());
    }

    private static List<String> classes(Predicate<String> source) throws IOException {
        return classes(Checkout.ROOT.resolve("lab"), source);
    }

    private static List<String> classes(Path module, Predicate<String> source) throws IOException {
        try (var files = Files.walk(module.resolve(TESTS))) {
            return files.filter(file -> Files.isRegularFile(file)
                            && !file.endsWith("ChainsTest.java")
                            && source.test(Checkout.read(file.toString())))
                    .map(file -> file.getFileName().toString().replace(".java", ""))
                    .toList();
        }
    }
}
