package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.Program.Ended;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.testing.Tier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Both versions of containerd in the mirror pull from a registry that requires tokens, for steps and for the kubelet. */
@OnLabHosts
@Tag(Tier.NIGHTLY)
class RegistryCredentialsE2E {
    private static final Set<String> STEPS = Set.of("PrepareOs", "ConfigureRepositories", "InstallContainerd");

    @TempDir
    private static Path folder;

    private static LabHosts hosts;
    private static InProcess process;
    private static TokenRegistry registry;
    private static long fence;

    @BeforeAll
    static void start() throws IOException {
        hosts = new LabHosts(1, 0);
        process = new InProcess("tokens", folder);
        registry = new TokenRegistry(
                folder, onHost("ip route show default | cut -d' ' -f3").strip());
    }

    @AfterAll
    static void stop() {
        registry.close();
        process.close();
        hosts.close();
    }

    @ParameterizedTest
    @CsvSource({"1.6, password", "1.6, token", "2.3, password", "2.3, token"})
    void imagesArePulled(String containerd, String kind) {
        configure(
                containerd,
                kind.equals("token")
                        ? "identityToken: " + secret("token", TokenRegistry.REFRESH_TOKEN)
                        : "username: " + secret("user", TokenRegistry.USER) + ", password: "
                                + secret("password", TokenRegistry.PASSWORD));

        for (var command : List.of("require_image", "pull_through_cri")) {
            pull(command).mustSucceed();
            assertThat(onHost("ctr -n k8s.io images list -q")).as(command).contains(image());
            onHost("ctr -n k8s.io images list -q | xargs ctr -n k8s.io images rm --sync");
        }
        var login = Base64.getEncoder()
                .encodeToString((TokenRegistry.USER + ":" + TokenRegistry.PASSWORD).getBytes(StandardCharsets.UTF_8));
        assertThat(onHost("journalctl --no-pager; find /var/lib/kubeone -type f -exec cat {} +"))
                .doesNotContain("mark3r", login);
    }

    @Test
    void aRejectedTokenIsReportedWithTheRegistrysResponse() {
        configure("2.3", "identityToken: " + secret("token", "expired"));

        assertThat(pull("require_image").output())
                .contains("kubeone: failed could not pull image " + image(), "401 Unauthorized");
    }

    /** Each call has a registry name of its own, because a plan does not see that only the value of a secret has changed. */
    private static void configure(String containerd, String auth) {
        fence++;
        var manifest =
                process.manifest(hosts.manifest("tokens") + """
                packageSources: {containerd: {version: "%s"}}
                containerRuntime: {containerd: {registries: {private-%d.example.test: {mirrors: ["http://%s"], auth: {%s}}}}}
                """.formatted(containerd, fence, registry.address(), auth));
        var plan = process.plan(RunKind.INSTALL, manifest);
        assertThat(plan.blockers()).isEmpty();
        plan.steps()
                .filter(step -> STEPS.contains(step.name()))
                .forEach(step -> process.run(manifest, step, "run-" + fence, fence));
    }

    private static String secret(String name, String value) {
        return "'file:" + LabCluster.write(folder.resolve(name), value) + "'";
    }

    private static String image() {
        return "private-" + fence + ".example.test/" + TokenRegistry.IMAGE;
    }

    private static Ended pull(String command) {
        return hosts.tryOnHost(
                hosts.controlPlane(1), Script.file("packages/pull.sh").text() + "\n" + command + " " + image());
    }

    private static String onHost(String line) {
        return hosts.onHost(hosts.controlPlane(1), line);
    }
}
