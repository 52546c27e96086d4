package dev.kubeone.manifests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.tracking.KnownCluster;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KnownClusterTest {
    private static final KubeOneCluster OLD = manifest(1, 2, 3);
    private static final KubeOneCluster NEW = manifest(4, 5, 6);
    private static final KnownCluster INSTALLED = KnownCluster.NONE.after(RunKind.APPLY, OLD, RunState.DONE);

    @Test
    void anyNumberOfCanceledReplacementsKeepsThePreviousControlPlanes() {
        var known = INSTALLED;
        for (var n = 0; n < 100; n++) {
            known = known.after(RunKind.APPLY, n % 2 == 0 ? NEW : OLD, RunState.CANCELLED);
        }

        assertThat(known.established()).isTrue();
        assertThat(known.formerHosts(NEW).controlPlanes())
                .isEqualTo(OLD.controlPlane().hosts());
        assertThat(known.reaching(NEW).controlPlane().hosts()).hasSize(6);
        assertThat(known.after(RunKind.APPLY, NEW, RunState.DONE).reaching(NEW)).isEqualTo(NEW);
    }

    @Test
    void anInstallThatNeverSucceededDoesNotCount() {
        assertThat(KnownCluster.NONE.after(RunKind.APPLY, OLD, RunState.FAILED).established())
                .isFalse();
    }

    @Test
    void onlyAResetOfAllItsControlPlanesRemovesTheCluster() {
        var replacing = INSTALLED.attempted(NEW).attempted(OLD);
        var inPart = replacing.after(RunKind.RESET, manifest(1), RunState.DONE);

        assertThat(replacing.after(RunKind.RESET, NEW, RunState.DONE).established())
                .isTrue();
        assertThat(replacing.after(RunKind.RESET, OLD, RunState.CANCELLED).established())
                .isTrue();
        assertThat(inPart.established()).isTrue();
        assertThat(inPart.after(RunKind.RESET, manifest(2, 3), RunState.DONE_IN_PART)
                        .reset())
                .isTrue();
    }

    private static KubeOneCluster manifest(Integer... hosts) {
        return ManifestReader.of("""
                apiVersion: kubeone.k8c.io/v1beta2
                kind: KubeOneCluster
                name: prod
                versions: {kubernetes: 1.35.4}
                cloudProvider: {none: {}}
                controlPlane: {hosts: %s}
                """.formatted(Stream.of(hosts)
                        .map("{publicAddress: 192.0.2.%d, sshPrivateKeyFile: id}"::formatted)
                        .toList()))
                .read()
                .manifest();
    }
}
