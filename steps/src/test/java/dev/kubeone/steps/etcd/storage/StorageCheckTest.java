package dev.kubeone.steps.etcd.storage;

import static dev.kubeone.steps.etcd.storage.StorageCheck.STORAGE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.check.ScratchHost;
import dev.kubeone.steps.etcd.storage.StorageCheck.Elsewhere;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StorageCheckTest {
    @TempDir
    private Path root;

    private ScratchHost host(String hostPath, String flag) {
        return new ScratchHost(root)
                .file("/etc/kubernetes/manifests/etcd.yaml", """
                    - --data-dir=/data
                    - --%s
                    volumeMounts:
                    - mountPath: /data
                      name: etcd-data
                  volumes:
                  - hostPath:
                      path: "$ROOT%s"
                    name: etcd-data
                """.formatted(flag, hostPath))
                .file(hostPath + "/member/snap/db", "");
    }

    @Test
    void aMovedVolumeBlocksChangesAndIsAFindingOtherwise() {
        var host = host("/var/lib/restored", "name=a").file("/var/lib/etcd/member/snap/db", "stale");
        assertThat(host.observe(STORAGE).elsewhere()).contains(new Elsewhere("data", "/var/lib/restored"));
        assertThat(host.messages())
                .anyMatch(text -> text.startsWith("EtcdDataDirectory: etcd stores its data in /var/lib/restored"));
        assertThat(host.node().messages()).anyMatch(text -> text.startsWith("etcd stores its data in"));
    }

    @Test
    void aMountPointOrAParentOfTheDataIsNotToBeReplacedByALink() {
        var inside = host("/var/lib/etcd/restored", "name=a");
        assertThat(inside.observe(STORAGE).elsewhere()).contains(new Elsewhere("move", "/var/lib/etcd/restored"));

        var mounted = host("/var/lib/restored", "name=a").command("mountpoint", "true");
        assertThat(mounted.observe(STORAGE).elsewhere()).contains(new Elsewhere("move", "/var/lib/restored"));
        assertThat(mounted.messages()).noneMatch(text -> text.contains("ln -s"));
    }

    @Test
    void aLinkToTheVolumeIsAccepted() throws IOException {
        var host = host("/var/lib/restored", "name=a");
        Files.createSymbolicLink(root.resolve("var/lib/etcd"), Path.of("restored"));
        assertThat(host.observe(STORAGE).elsewhere()).isEmpty();
    }

    @Test
    void aSeparateLogIsNamed() {
        assertThat(host("/var/lib/etcd", "wal-dir=/data/log").observe(STORAGE).elsewhere())
                .contains(new Elsewhere("wal", "/var/lib/etcd/log"));
    }

    @Test
    void aCopyMustFit() {
        var host = host("/var/lib/etcd", "name=a").command("df", "echo tmpfs 50 0 50 0% /");
        assertThat(host.observe(STORAGE).tooLittleSpace().map(StorageCheck.Space::free))
                .contains("50");
    }
}
