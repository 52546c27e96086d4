package dev.kubeone.steps.operation.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.ObservedCluster;
import dev.kubeone.steps.check.ScratchHost;
import dev.kubeone.testing.MirrorReleases;
import dev.kubeone.testing.NeedsLab;
import java.nio.file.Path;
import java.util.HashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lets the real control plane binaries check a manifest's flags. A link to the mirror replaces the mounted image. */
@NeedsLab
class NextFlagsIT {
    private static final String CTR = """
            case $4:${5-} in
              list:*) echo "$IMAGES" ;;
              mount:*/etcd:*) mkdir -p $6/usr/local; local tag=${5##*:}; ln -s $MIRROR/build/etcd-v${tag%-0} $6/usr/local/bin ;;
              mount:*) mkdir -p $6/usr/local; ln -s $MIRROR/release/${5##*:}/bin/linux/amd64 $6/usr/local/bin ;;
              unmount:*) rm $6/usr/local/bin; rmdir $6/usr/local $6/usr ;;
            esac""";

    @TempDir
    private Path root;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            etcd      | enable-v2: "true"                                                 | etcd 3.6.5-0 rejects its flags: flag provided but not defined: -enable-v2
            etcd      | feature-gates: Unknown=true                                       | unrecognized feature gate: Unknown
            apiServer | enable-admission-plugins: "NodeRestriction,PersistentVolumeLabel" | unknown admission plugins: PersistentVolumeLabel
            apiServer | disable-admission-plugins: "Node,Priority,PodSecurityPolicy"      | unknown admission plugins: Node,PodSecurityPolicy
            apiServer | cloud-provider: external                                          | kube-apiserver 1.34.3 rejects its flags: unknown flag: --cloud-provider
            """)
    void aRemovedSettingStopsTheRunAndNamesItsField(String component, String flag, String error) {
        assertThat(find(new ScratchHost(root), "1.34.3", component + ": {flags: {" + flag + "}}"))
                .contains("failed [decision] ", error + "\n", "next fix controlPlaneComponents." + component);
    }

    @Test
    void theReleaseThatHasTheSettingsAcceptsThem() {
        var settings =
                "etcd: {flags: {enable-v2: 'true'}}, apiServer: {flags: {enable-admission-plugins: 'NodeRestriction,AlwaysPullImages'}}";

        assertThat(find(new ScratchHost(root), "1.33.4", settings)).isEqualTo("exit code 0");
    }

    @Test
    void aBinaryThatGivesNoVerdictStopsTheStep() {
        var host = new ScratchHost(root).command("timeout", "return 124");

        assertThat(find(host, "1.34.3", "etcd: {flags: {snapshot-count: '500'}}"))
                .contains("failed could not check the flags of etcd")
                .doesNotContain("rejects", "exit code 0");
    }

    @Test
    void uncheckedAdmissionPluginsAreReported() {
        var host = new ScratchHost(root).command("timeout", "true");

        assertThat(find(host, "1.34.3", "apiServer: {flags: {enable-admission-plugins: NodeRestriction}}"))
                .contains("could not check the admission plugins");
    }

    private static String find(ScratchHost host, String version, String components) {
        var view = new ObservedCluster()
                .with("controlPlaneComponents: {" + components + "}")
                .view()
                .to(version);
        var step = new FindVersion();
        var inputs =
                new HashMap<>(step.forControlPlane(view, view.controlPlanes().get(0))
                        .orElseThrow()
                        .inputs());
        inputs.put("MIRROR", MirrorReleases.DIRECTORY.getParent().toString());
        return host.command("ctr", CTR).command("curl", "true").tryJob(step.script("binaries"), inputs);
    }
}
