package dev.kubeone.lab;

import static dev.kubeone.lab.SimulatedSite.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.backup.ScheduledBackup;
import dev.kubeone.steps.render.Yaml;
import dev.kubeone.testing.NeedsLab;
import dev.kubeone.testing.Tier;
import dev.kubeone.workflows.schedules.BackupScheduleStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The roles, signatures and errors of the backup commands, with a real server and worker and a simulated cluster. */
@NeedsLab
@ResourceLock(LabHosts.USUAL)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag(Tier.NIGHTLY)
class BackupCommandsIT {

    private SimulatedSite site;
    private Path folder;

    @BeforeAll
    void aClusterHasABackup(@TempDir Path directory) {
        folder = directory;
        site = new SimulatedSite(directory);
        site.startWorker("signatures");
        assertThat(site.client("apply", "-y").mustSucceed().output())
                .contains("Backups are encrypted for the key", "Keep a copy");
        assertThat(site.client("backup", "create").mustSucceed().output())
                .contains("Created backup")
                .doesNotContain("Keep a copy");
        site.client("backup", "download", "latest", "saved.age").mustSucceed();
    }

    @AfterAll
    void stop() {
        site.close();
    }

    @Test
    void onlyAnAdministratorReadsDeletesOrRedirectsBackups() {
        site.allow("ana", "kubeone:view,kubeone:operate,kubeone:approve");
        var key = folder.resolve("owner/config/kubeone/backup.key").toString();

        assertThat(site.as("ana", "backup", "create", "--verify").mustSucceed().output())
                .contains("Verified")
                .doesNotContain("backup key");
        for (var command : List.of(
                "backup download",
                "backup delete latest -y",
                "backup import saved.age --key " + key,
                "backup create --recipient age1zvkyg2lqzraa2lnjvqej32nkuu0ues2s82hzrye869xeexvn73equnujwj",
                "etcd snapshot etcd.db")) {
            assertFails(site.as("ana", command.split(" ")), 15, "kubeone:admin");
        }
        assertThat(folder.resolve("etcd.db")).doesNotExist();
    }

    @Test
    void badInputGetsOneErrorAndItsExitCode() throws IOException {
        var archive = Files.readAllBytes(folder.resolve("saved.age"));
        Files.write(folder.resolve("short.age"), Arrays.copyOf(archive, archive.length - 100));

        assertFails(site.client("backup", "import", "short.age"), 21, "is truncated");
        assertFails(
                site.client("backup", "inspect", "kubeone.yaml"),
                21,
                "is neither a backup archive nor an etcd snapshot");
        assertFails(site.client("backup", "inspect", "saved.age", "--key", "kubeone.yaml"), 15, "no valid line");
        assertFails(site.client("backup", "verify", "missing"), 2, "there is no backup named missing");
        assertFails(site.client("backup", "delete", "latest"), 2, "--auto-approve");
        assertFails(site.client("backup", "download", "latest", "no/such/file"), 2, "directory does not exist");
        assertFails(site.client("backup", "create", "--recipient", "age1x"), 2, "not a valid age public key");
    }

    @Test
    void aScheduleFollowsTheManifestAndIsRefusedAfterAnUnsignedChange() throws IOException {
        site.client("backup", "schedule", "create", "--every", "300d", "--keep", "1")
                .mustSucceed();
        site.setVersion("1.34.3");
        site.client("apply", "-y").mustSucceed();

        assertThat(site.fireBackup().at("/lastOutcome").asText()).isEqualTo("DONE");
        site.client("backup", "download", "latest", "scheduled.age").mustSucceed();
        assertThat(site.client("backup", "inspect", "scheduled.age", "--print-manifest")
                        .mustSucceed()
                        .output())
                .contains("1.34.3");
        assertThat(site.client("backup", "list").output()).contains(" automatic ", " scheduled ", " manual ");

        var schedules = new BackupScheduleStore(site.temporal());
        var stored = schedules.store().read(CLUSTER);
        var edited = new ScheduledBackup(schedules.request(stored).orElseThrow().manifest(), 1, 0, false);
        var input = schedules.of(edited, stored.taskQueue()).input();
        schedules
                .store()
                .change(
                        stored,
                        current -> current.with(schedule -> schedule.getActionBuilder()
                                .getStartWorkflowBuilder()
                                .setInput(input)));

        assertThat(site.fireBackup().at("/lastMessage").asText()).contains("the backup schedule was modified");
        site.client("backup", "schedule", "delete").mustSucceed();
        assertFails(site.client("backup", "schedule", "describe"), 2, "has no backup schedule");
    }

    @Test
    void anInstallAnUpgradeAndAResetTakeBackupsThatTheOperatorsKeyOpens(@TempDir Path directory) throws IOException {
        try (var upgraded = new SimulatedSite(directory)) {
            upgraded.startWorker("signatures");
            upgraded.client("apply", "-y").mustSucceed();
            assertThat(upgraded.client("status", "-m", "kubeone.yaml").output()).contains("Backups: the latest is");
            upgraded.setVersion("1.34.3");
            upgraded.client("apply", "-y").mustSucceed();
            upgraded.client("start-reset", "-y").mustSucceed();

            var backups = upgraded.json("backup", "list").path("backups");
            assertThat(backups).hasSize(3);
            for (var backup : backups) {
                assertThat(backup.path("kind").asText()).isEqualTo("FULL");
                upgraded.client("backup", "download", backup.path("name").asText(), "prod.tar.age")
                        .mustSucceed();
                upgraded.client("backup", "inspect", "prod.tar.age").mustSucceed();
            }
        }
    }

    @Test
    void theOperatorsKeyOpensScheduledBackupsAfterARotationOfTheWorkerKey(@TempDir Path directory) throws IOException {
        try (var rotated = new SimulatedSite(directory)) {
            rotated.startWorker("signatures");
            rotated.client("apply", "-y").mustSucceed();
            rotated.client("backup", "create").mustSucceed();
            var key = directory.resolve("worker/kubeone/worker-key.json");
            var former = Files.move(key, key.resolveSibling("worker-key.former.json"));
            rotated.startWorker("signatures");
            rotated.client("apply", "-y").mustSucceed();
            rotated.client("backup", "schedule", "create", "--every", "300d").mustSucceed();
            Files.delete(former);
            rotated.startWorker("signatures");

            assertThat(rotated.fireBackup().at("/lastOutcome").asText()).isEqualTo("DONE");
            rotated.client("backup", "download", "latest", "prod.tar.age").mustSucceed();
            rotated.client("backup", "inspect", "prod.tar.age").mustSucceed();
        }
    }

    @Test
    void aResetIsPossibleIfItsBackupCannotBeStored(@TempDir Path directory) throws IOException {
        try (var broken = new SimulatedSite(directory)) {
            broken.startWorker("signatures");
            broken.client("apply", "-y").mustSucceed();
            var store = directory.resolve("worker/kubeone/snapshots/_backups/prod");
            Files.move(store, directory.resolve("away"));
            Files.createFile(store);

            assertFails(broken.client("start-reset", "-y"), 23, "kubeone-client skip prod");
            broken.client("skip", CLUSTER).mustSucceed();
            broken.client("watch", CLUSTER).mustSucceed();

            assertThat(broken.client("start-reset", "-y").mustSucceed().output())
                    .contains("othing to do");
        }
    }

    @Test
    void thePrintedManifestIsTheSameOnAnEmptyMachine(@TempDir Path lost, @TempDir Path empty) {
        var environment = new HashMap<>(LocalClient.SIMULATED);
        environment.put("SUDO_PASSWORD", "tr1al pa$$");
        String digest;
        try (var laptop = new LocalClient(lost, environment)) {
            LabCluster.write(lost.resolve("kubeone.yaml"), """
                    apiVersion: kubeone.k8c.io/v1beta2
                    kind: KubeOneCluster
                    name: prod
                    versions: {kubernetes: 1.33.13}
                    cloudProvider: {none: {}}
                    controlPlane:
                      hosts:
                        - {publicAddress: 192.0.2.11, hostname: cp-1, sshUsername: op, sshPrivateKeyFile: /key, sudoPassword: "env:SUDO_PASSWORD"}
                    addons: {enable: true, path: deploy/own}
                    helmReleases:
                      - {chart: ./charts/shop, namespace: shop, values: [{valuesFile: values.yaml}, {inline: {password: hunter2, port: "80"}}]}
                    """);
            laptop.shell("""
                    mkdir -p deploy/own charts/shop
                    echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: own, namespace: default}}' >deploy/own/own.yaml
                    echo '{apiVersion: v2, name: shop, version: 1.0.0}' >charts/shop/Chart.yaml
                    echo 'color: red' >values.yaml
                    """).mustSucceed();
            laptop.client("apply", "-y").mustSucceed();
            digest = wantedDigest(laptop, 0);
            laptop.client("backup", "create", "prod").mustSucceed();
            laptop.client(
                            "backup",
                            "download",
                            "latest",
                            empty.resolve("prod.tar.age").toString())
                    .mustSucceed();
        }

        var key = " --key " + lost.resolve("config/kubeone/backup.key");
        try (var laptop = new LocalClient(empty, environment)) {
            var client = "$KUBEONE_HOME/bin/kubeone-client ";
            laptop.shell(client + "backup inspect prod.tar.age --print-manifest >kubeone.yaml" + key)
                    .mustSucceed();
            assertThat(empty.resolve("kubeone.yaml"))
                    .content()
                    .contains("env:SUDO_PASSWORD", "hunter2")
                    .doesNotContain("tr1al", lost.toString());

            // Simulated hosts have no etcd data. The recovery chain continues from here.
            assertThat(laptop.shell(client + "restore --dry-run --file prod.tar.age" + key)
                            .mustExit(2)
                            .output())
                    .contains(
                            "Extracted addons",
                            "Extracted charts/shop",
                            "Extracted values.yaml",
                            "Importing",
                            "is not simulated");
            // An install is refused, because the cluster has a backup.
            assertThat(wantedDigest(laptop, 21)).isEqualTo(digest);
        }
    }

    private static String wantedDigest(LocalClient laptop, int exitCode) {
        var plan = laptop.shell("$KUBEONE_HOME/bin/kubeone-client plan -o json 2>/dev/null");
        return Yaml.read(plan.mustExit(exitCode).output())
                .findValue("record")
                .required("digest")
                .asText();
    }

    private static void assertFails(Program.Ended ended, int code, String text) {
        assertThat(ended.output()).contains(text).doesNotContain("Exception");
        assertThat(ended.code()).as(ended.output()).isEqualTo(code);
    }
}
