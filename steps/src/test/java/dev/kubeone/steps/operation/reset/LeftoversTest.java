package dev.kubeone.steps.operation.reset;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.plan.Difference;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.check.ScratchHost;
import dev.kubeone.steps.etcd.storage.StorageCheck;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeftoversTest {
    @ParameterizedTest
    @CsvSource({
        "/var/lib/etcd-kept, 20260101T000000Z/member/snap/db",
        "/var/lib/kubeone-snapshots, 20260101T000000Z.db",
        "/var/lib/kubeone/restore, 1/data/member/snap/db",
        "/etc/kubernetes/pki/kubeone, encryption-until-1.yaml"
    })
    void anOtherwiseCleanHostWithADatabaseOrAKeyNeedsAReset(String directory, String file, @TempDir Path root) {
        var seen = new ScratchHost(root)
                .file(directory + "/" + file, "data")
                .observeAll(StorageCheck.STORAGE.invocation());
        var manifest = Example.manifest();
        var view = Example.wanted(
                manifest,
                Example.facts(
                        manifest, host -> host.toBuilder().checks(seen.checks()).build()));

        assertThat(Leftovers.of(view, view.hosts().get(0))).containsExactly(Difference.unwanted(directory));
    }
}
