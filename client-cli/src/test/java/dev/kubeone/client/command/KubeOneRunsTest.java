package dev.kubeone.client.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.kubeone.client.Samples;
import dev.kubeone.client.compat.Dialect;
import dev.kubeone.client.run.Kubeconfigs;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.RunScope;
import dev.kubeone.model.plan.RunKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests KubeOne's command lines that start a run. */
final class KubeOneRunsTest extends KubeOneCase {

    @Test
    void applyWritesTheKubeconfigHereAndNoArchive() throws IOException {
        cluster.plans(Samples.plan(), Samples.nothingToDo());
        write("site/cluster.yaml", MANIFEST);
        write("credentials.yaml", "AWS_ACCESS_KEY_ID: dummy\n");
        write("prod-kubeconfig", "outdated");

        assertThat(kubeone("-c credentials.yaml apply -m site/cluster.yaml -y -v"))
                .isZero();

        assertThat(cluster.ran).isNotEmpty();
        assertThat(folder.resolve("prod-kubeconfig")).hasContent(ScriptedCluster.SECRET);
        assertThat(Files.getPosixFilePermissions(folder.resolve("prod-kubeconfig")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(folder.resolve("site")).isDirectoryNotContaining("glob:**.tar.gz");
        assertThat(folder).isDirectoryNotContaining("glob:**.tar.gz");
        assertThat(out() + err()).doesNotContain(ScriptedCluster.SECRET);
    }

    @Test
    void theClientWritesOnlyABackupAndOnlyOnRequest() {
        cluster.plans(Samples.nothingToDo());

        assertThat(client("apply -y")).isZero();
        assertThat(folder).isDirectoryNotContaining("glob:**/prod*");
        assertThat(client("apply -y -b keys.tgz")).isZero();
        assertThat(folder).isDirectoryNotContaining("glob:**/prod*").isDirectoryContaining("glob:**/keys.tgz");
    }

    @Test
    void anUnwritableBackupStopsApplyBeforeTheRun() {
        cluster.plans(Samples.plan());

        assertThat(kubeone("apply -y --backup missing/keys.tgz")).isEqualTo(2);

        assertThat(err()).contains("missing/keys.tgz", "nothing was changed");
        assertThat(cluster.ran).isEmpty();
    }

    @Test
    void withoutATerminalOrApprovalNothingIsChangedOrWritten() {
        cluster.plans(Samples.plan());

        assertThat(kubeone("apply")).isEqualTo(2);

        assertThat(cluster.ran).isEmpty();
        assertThat(folder).isDirectoryNotContaining("glob:**/prod*");
    }

    @Test
    void eachLauncherHasItsOwnDefaultsForMachinesAndAdoption() {
        cluster.plans(Samples.nothingToDo());

        assertThat(scope(Dialect.KUBEONE, "")).isEqualTo(new RunScope(true, false, false, true, false));
        assertThat(options().as(RunKind.ApplyOptions.class).adoptKubeOne()).isTrue();
        assertThat(scope(Dialect.KUBEONE, " --upgrade-machine-deployments --create-machine-deployments"))
                .isEqualTo(new RunScope(true, true, false, false, false));
        assertThat(scope(Dialect.KUBEONE, " --create-machine-deployments=false --no-init"))
                .isEqualTo(new RunScope(true, false, true, false, true));
        assertThat(out()).doesNotContain("kubectl --kubeconfig");
        assertThat(err()).contains("prod-kubeconfig is not written with --no-init");

        scope(Dialect.CLIENT, " --upgrade-machine-deployments");
        assertThat(flags()).isEmpty();
        assertThat(scope(Dialect.CLIENT, " --upgrade-machine-deployments=false"))
                .isEqualTo(new RunScope(true, false, false, false, false));
    }

    @Test
    void forceFlagsAreAcceptedAndMissingFlagsNameTheirReplacement() {
        cluster.plans(Samples.nothingToDo());

        for (var dialect : Dialect.values()) {
            assertThat(run(dialect, "apply -y -d --force-upgrade --force-install --prune-images=false"))
                    .isZero();
            assertThat(err()).contains("--force-upgrade is not needed", "--force-install is not needed");
            assertThat(run(dialect, "apply -y --prune-images")).isEqualTo(2);
            assertThat(err()).contains("sudo crictl rmi --prune");
        }
    }

    @Test
    void installOfOlderReleasesTakesTheManifestAsAnArgumentAndDoesNotPrompt() throws IOException {
        cluster.plans(Samples.plan(), Samples.nothingToDo());
        Files.move(folder.resolve("kubeone.yaml"), folder.resolve("config.yaml"));

        assertThat(kubeone("install config.yaml --backup keys.tgz")).isZero();
        assertThat(cluster.ran).isNotEmpty();
        assertThat(folder.resolve("keys.tgz")).exists();

        assertThat(kubeone("upgrade -f config.yaml --upgrade-machine-deployments"))
                .isZero();
        assertThat(options().as(RunScope.class).upgradeMachineKubelets()).isTrue();

        assertThat(kubeone("kubeconfig config.yaml")).isZero();
        assertThat(out()).isEqualTo(ScriptedCluster.SECRET);

        assertThat(client("install --help")).isZero();
        assertThat(out()).contains("kubeone-client install", "prompts for approval");
        assertThat(client("upgrade --help")).isZero();
        assertThat(out()).contains("--approve-each");
    }

    @Test
    void theJsonLogIncludesProgress() throws IOException {
        cluster.plans(Samples.plan(), Samples.nothingToDo());

        assertThat(kubeone("-l json apply -y")).isZero();

        assertThat(out()).isEmpty();
        assertThat(err()).contains("done after");
        for (var line : err().lines().toList()) {
            assertThat(new ObjectMapper().readTree(line).path("msg").asText()).isNotBlank();
        }
    }

    @Test
    void resetAsksForYesAndRemovesVolumesAndLoadBalancers() {
        cluster.plans(Samples.reset("cp-1"), Samples.reset("cp-1"), Samples.reset());
        answer("yes\n");

        assertThat(kubeone("reset")).isZero();

        assertThat(err()).contains("This plan destroys the cluster.", "Only 'yes' is accepted");
        assertThat(cluster.ran).containsExactly("ResetHost");
        assertThat(flags()).containsOnlyKeys("removeVolumes", "removeLbServices");
    }

    @Test
    void resetTakesKubeOnesFlagsWithBothLaunchers() {
        cluster.plans(Samples.reset());

        assertThat(kubeone("reset kubeone.yaml -y --destroy-workers=false --remove-volumes=false"
                        + " --remove-lb-services=false --remove-binaries"))
                .isZero();
        assertThat(flags()).containsOnlyKeys("keepMachines", "removeBinaries");
        assertThat(client("reset -m kubeone.yaml -y --destroy-workers")).isZero();
        assertThat(flags()).isEmpty();
        assertThat(client("start-reset -y --destroy-workers=false --remove-volumes"))
                .isZero();
        assertThat(flags()).containsOnlyKeys("keepMachines", "removeVolumes");
    }

    @Test
    void kubeconfigUsesTheDefaultManifestAndAcceptsCredentials() throws IOException {
        write("credentials.yaml", "AWS_ACCESS_KEY_ID: dummy\n");

        for (var dialect : Dialect.values()) {
            for (var line : List.of("kubeconfig", "-c credentials.yaml kubeconfig -m kubeone.yaml")) {
                assertThat(run(dialect, line)).isZero();
                assertThat(out()).isEqualTo(ScriptedCluster.SECRET);
            }
        }
    }

    @Test
    void theServerCommandsOfLocalPointToTheClient() {
        environment.put("XDG_STATE_HOME", folder.toString());

        assertThat(kubeone("local status")).isEqualTo(2);

        assertThat(err()).contains("run: kubeone-client local status");
    }

    private RunScope scope(Dialect dialect, String flags) {
        assertThat(run(dialect, "apply -y" + flags)).isZero();
        return options().as(RunScope.class);
    }

    /** Every run also offers a backup key. */
    private Map<String, Object> flags() {
        var own = new TreeMap<>(options().own());
        assertThat(own.remove("offeredRecipients")).isNotNull();
        return own;
    }

    private RunOptions options() {
        try (var server = server()) {
            return new Kubeconfigs(server).requestOf("prod").options();
        }
    }
}
