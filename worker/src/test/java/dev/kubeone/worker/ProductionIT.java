package dev.kubeone.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.kubeone.activities.snapshots.S3Server;
import dev.kubeone.model.run.RunState;
import dev.kubeone.simulation.ExampleCluster;
import dev.kubeone.testing.Processes;
import dev.kubeone.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/** Tests the setup described in docs/guides/production.md: a server on PostgreSQL, two workers and large payloads in S3. */
@Execution(CONCURRENT)
@Tag(Tier.NIGHTLY)
class ProductionIT {
    private static final String KEY = "QUJDREVGR0hJSktMTU5PUFFSU1RVVldYWVowMTIzNDU=\n";

    @TempDir
    private Path folder;

    private S3Server store;

    @BeforeEach
    void startStore() throws Exception {
        store = new S3Server(Files.createDirectories(folder.resolve("store")));
        // Credentials for this process, which acts as the client.
        System.setProperty("aws.accessKeyId", S3Server.ID);
        System.setProperty("aws.secretAccessKey", S3Server.SECRET);
    }

    @AfterEach
    void stopStore() throws Exception {
        System.clearProperty("aws.accessKeyId");
        System.clearProperty("aws.secretAccessKey");
        store.stop();
    }

    @Test
    void anUpgradeOutlivesAWorkerTheDatabaseAndTheServer() throws Exception {
        var key = Files.writeString(folder.resolve("key"), KEY);
        var server = ServerOnPostgres.started(folder);
        var environment = Map.of(
                "KUBEONE_PAYLOADS",
                "s3://" + S3Server.BUCKET + "/payloads",
                "KUBEONE_PAYLOADS_ENDPOINT",
                "http://127.0.0.1:" + store.port(),
                "KUBEONE_PAYLOADS_KEY",
                key.toString(),
                "AWS_ACCESS_KEY_ID",
                S3Server.ID,
                "AWS_SECRET_ACCESS_KEY",
                S3Server.SECRET);
        try (var site = new Site(folder, 50, environment, Optional.empty(), server)) {
            site.startWorker();
            site.awaitWorker();
            var first = site.keepWorker();
            site.startWorker();
            site.awaitWorker();
            var install = site.start(ExampleCluster.named("demo", "1.33.13", 1), LargeAddonsIT.addons());
            assertThat(site.result(install, 180).state()).isEqualTo(RunState.DONE);
            assertThat(store.keys("payloads")).isNotEmpty();

            var run = site.startUpgrade(ExampleCluster.named("demo", "1.34.4", 1));
            var tail = site.tail(run);
            var seen = new TreeSet<String>();
            tail.await(seen, "KubeadmUpgradeApply");
            Processes.kill(first);
            tail.await(seen, "DrainNode");
            server.postgres().crash();
            server.postgres().start();
            tail.await(seen, "UpgradeKubelet");
            server.kill();
            server.start();

            assertThat(site.result(run, 240).state()).isEqualTo(RunState.DONE);
            assertThat(site.result(site.startUpgrade(ExampleCluster.named("demo", "1.34.4", 1)), 60)
                            .state())
                    .isEqualTo(RunState.NOTHING_TO_DO);
        }
    }
}
