package dev.kubeone.activities.snapshots;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.transfer.stores.S3Options;
import dev.kubeone.transfer.stores.S3Parts;
import dev.kubeone.transfer.stores.S3Store;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;

class S3ArchivesTest extends BackupStoreContract {

    private static S3Server server;

    private final S3Store store = new S3Store(
            new S3Options(
                    S3Server.BUCKET,
                    "test-" + UUID.randomUUID(),
                    Optional.of(URI.create("http://127.0.0.1:" + server.port())),
                    true,
                    ""),
            "KUBEONE_SNAPSHOTS",
            StaticCredentialsProvider.create(AwsBasicCredentials.create(S3Server.ID, S3Server.SECRET)));

    @BeforeAll
    static void serve(@TempDir Path directory) throws Exception {
        server = new S3Server(directory);
    }

    @AfterAll
    static void stop() throws Exception {
        server.stop();
    }

    @Override
    ArchiveFiles files() {
        return new ArchiveFiles(store);
    }

    @Test
    void aFailedMultipartUploadLeavesTheEarlierFile() {
        var large = new byte[S3Parts.PART + 5];
        files().write("demo", "file", sink -> sink.write(large));

        assertThatThrownBy(() -> files().write("demo", "file", sink -> {
                    sink.write(new byte[S3Parts.PART + 1]);
                    throw new IOException("the source failed");
                }))
                .isInstanceOf(OperatorException.class);

        assertThat(files().read("demo", "file", InputStream::read)).contains(0);
        assertThat(files().read("demo", "file", InputStream::readAllBytes).orElseThrow())
                .hasSize(large.length);
        assertThat(server.unfinished()).isZero();
    }

    @Test
    void listsDirectoriesApartFromFiles() throws IOException {
        store.write("cluster%2Fa.b/1", sink -> sink.write(1));
        store.write("top", sink -> sink.write(1));

        assertThat(store.directories("")).containsExactly("_backups", "cluster%2Fa.b");
        assertThat(store.files("")).containsOnlyKeys("top");
        assertThat(store.files("cluster%2Fa.b/")).containsOnlyKeys("1");
    }
}
