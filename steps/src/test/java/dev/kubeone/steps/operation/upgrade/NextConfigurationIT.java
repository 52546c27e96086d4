package dev.kubeone.steps.operation.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.catalog.releases.KubernetesVersion;
import dev.kubeone.model.manifest.Versions;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.ObservedCluster;
import dev.kubeone.steps.UpgradeExample;
import dev.kubeone.steps.check.ScratchHost;
import dev.kubeone.steps.kubeadm.KubeletSettings;
import dev.kubeone.steps.packages.PullImages;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.DesiredCluster;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.testing.MirrorReleases;
import dev.kubeone.testing.NeedsLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the checks of the download step with the real kubelet and kubeadm, on the files of a scratch host. */
@NeedsLab
class NextConfigurationIT {
    /** The kubelet 1.33 has this gate, and later ones do not. */
    private static final String GATE = "DevicePluginCDIDevices";

    private static final String GATES = "featureGates: {" + GATE + ": true}";
    private static final String IN_MANIFEST = "kubeletConfig: {extraConfig: {" + GATES + "}}";
    private static final String HEADER = "apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n";
    private static final String CONFIG = "/var/lib/kubelet/config.yaml";
    private static final String FLAGS = "/var/lib/kubelet/kubeadm-flags.env";
    private static final String OF_KUBEADM = "KUBELET_KUBEADM_ARGS=\"--config-dir=$ROOT/etc/kubernetes/kubelet.conf.d"
            + " --node-ip=192.0.2.11 --pod-infra-container-image=registry.k8s.io/pause:3.10%s\"\n";
    private static final String PASSED = "exit code 0";

    @TempDir
    private Path root;

    private ScratchHost host;

    /** The kubelet configuration in the cluster's ConfigMap. */
    private String inCluster = HEADER;

    static Stream<String> versions() throws IOException {
        return MirrorReleases.versions().stream().filter(version -> !version.startsWith("1.33."));
    }

    @BeforeEach
    void joinedNode() {
        host = new ScratchHost(root)
                .command("curl", "command curl \"$@\"")
                .file(CONFIG, HEADER + "failCgroupV1: false\n")
                .file(FLAGS, OF_KUBEADM.formatted(""));
    }

    @ParameterizedTest
    @MethodSource("versions")
    void aRemovedGateInTheManifestStopsTheUpgradeUntilItIsRemovedThere(String version) throws IOException {
        assertThat(prefetch("cp-2", before(version), version, IN_MANIFEST))
                .contains("failed [decision] the kubelet " + version + " rejects the manifest's settings: ", GATE)
                .contains("next fix kubeletConfig");

        // The previous owner of an adopted cluster has also put the gate into the file that kubeadm replaces.
        host.file(CONFIG, HEADER + "featureGates:\n  " + GATE + ": true\n");
        assertThat(prefetch("cp-2", before(version), version, "")).isEqualTo(PASSED);
    }

    @Test
    void anUpgradeOverSeveralReleasesChecksTheLastOneBeforeItStarts() throws IOException {
        var old = UpgradeExample.at("1.30.3");
        host.command("ctr", "echo \"$IMAGES\"");

        assertThat(run(new FindVersion(), "w-1", old, "1.34.3", IN_MANIFEST))
                .contains("the kubelet 1.34.3 rejects", GATE);
        assertThat(run(new FindVersion(), "cp-1", old, "1.34.3", "kubeadm: {featureGates: {EtcdLearnerMode: true}}"))
                .contains("kubeadm 1.34.3 rejects", "EtcdLearnerMode");
        assertThat(run(new FindVersion(), "w-1", old, "1.33.4", IN_MANIFEST)).isEqualTo(PASSED);
    }

    @Test
    void theReleaseThatHasTheGateAcceptsIt() throws IOException {
        assertThat(prefetch("cp-1", UpgradeExample.at("1.33.0"), "1.33.4", IN_MANIFEST))
                .isEqualTo(PASSED);
    }

    @ParameterizedTest
    @MethodSource("versions")
    void aRemovedGateOfKubeadmStopsTheUpgradeUntilItIsRemoved(String version) throws IOException {
        assertThat(prefetch("cp-1", before(version), version, "kubeadm: {featureGates: {EtcdLearnerMode: true}}"))
                .contains("failed [decision] kubeadm " + version + " rejects its configuration: ", "EtcdLearnerMode")
                .contains("kubeadm.featureGates");

        assertThat(prefetch("cp-1", before(version), version, "")).isEqualTo(PASSED);
    }

    @Test
    void anInvalidValueIsFoundAsWell() throws IOException {
        assertThat(prefetch("w-1", before("1.34.3"), "1.34.3", "kubeletConfig: {extraConfig: {registryBurst: -1}}"))
                .contains("rejects the manifest's settings: ", "registryBurst");
    }

    @Test
    void eachFileOfTheHostIsNamed() throws IOException {
        var own = "/etc/kubernetes/kubelet.conf.d/20-own.conf";
        host.file(own, HEADER + GATES).file(FLAGS, OF_KUBEADM.formatted(" --feature-gates=" + GATE + "=true"));
        assertThat(prefetch("w-1", before("1.34.3"), "1.34.3", "")).contains("rejects " + own + ": ", GATE);

        host.file(own, HEADER);
        assertThat(prefetch("w-1", before("1.34.3"), "1.34.3", ""))
                .contains("rejects its flags: ", GATE, "next fix them in " + FLAGS);
    }

    @Test
    void aResumedUpgradeChecksTheConfigurationThatTheHostWillGet() throws IOException {
        var resumed = before("1.34.3").controlPlane("cp-1", "1.34.3");
        host.file(CONFIG, HEADER + GATES);
        assertThat(prefetch("cp-1", resumed, "1.34.3", "")).contains(GATE, "next fix " + CONFIG);
        assertThat(prefetch("w-1", resumed, "1.34.3", "")).isEqualTo(PASSED);

        inCluster = HEADER + GATES;
        assertThat(prefetch("w-1", resumed, "1.34.3", "")).contains(GATE, "edit configmap kubelet-config");
    }

    @Test
    void aKubeletThatGivesNoVerdictHasNotAcceptedAnything() throws IOException {
        host.command("timeout", "return 124");

        assertThat(prefetch("w-1", before("1.34.3"), "1.34.3", ""))
                .contains("failed could not check the configuration with the kubelet 1.34.3");
    }

    /** The check assumes this, because the kubeadm that removes the flag does not run on a worker node that skips 1.35. */
    @Test
    void aWorkerNodeLosesTheFlagThatNewerKubeletsReject() throws IOException {
        host.command("kubeadm", "true");

        assertThat(host.tryJob(
                        new KubeadmUpgradeNode().script(""), Map.of("ROLE", "worker", "KUBERNETES_VERSION", "1.36.3")))
                .endsWith(PASSED);

        assertThat(root.resolve(FLAGS.substring(1))).content().endsWith(" --node-ip=192.0.2.11\"\n");
    }

    private static UpgradeExample before(String version) {
        return UpgradeExample.at(
                "1." + (KubernetesVersion.parse(version).orElseThrow().minor() - 1) + ".0");
    }

    private String prefetch(String name, UpgradeExample cluster, String version, String settings) throws IOException {
        return run(new PrefetchUpgrade(), name, cluster, version, settings);
    }

    /** Returns the output of the host's step. The steps before it have written the drop-in file and installed kubeadm. */
    private String run(HostScript<?> step, String name, UpgradeExample cluster, String version, String settings)
            throws IOException {
        var manifest = new ObservedCluster()
                .with(settings).manifest.toBuilder()
                        .versions(new Versions(version))
                        .build();
        var view = ClusterView.of(
                new DesiredCluster(manifest, Example.COMPONENTS, FileBundle.EMPTY, RunOptions.NONE),
                cluster.wanted().facts(),
                OsCatalog.shipped());
        var node = view.hosts().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
        host.file(KubeletSettings.PATH, KubeletSettings.of(manifest, node.config()))
                .file("/in-cluster", inCluster)
                .command("kubectl", "cat " + root + "/in-cluster");
        host.file(
                "/usr/local/bin/kubeadm", "#!/bin/sh\nexec " + MirrorReleases.binary(version, "kubeadm") + " \"$@\"\n");
        Files.setPosixFilePermissions(
                root.resolve("usr/local/bin/kubeadm"), PosixFilePermissions.fromString("rwx------"));

        var inputs =
                new HashMap<>(step.needed(view, node).map(PlannedStep::inputs).orElseThrow());
        inputs.putAll(Map.of("BINARIES_URL", "file://" + MirrorReleases.DIRECTORY, "ARCHITECTURE", "amd64"));
        var script = step.script("binaries");
        var withoutImages = script.files().stream()
                .filter(file -> !PullImages.script().files().contains(file))
                .toList();
        return host.tryJob(new Script(script.functions(), withoutImages), inputs);
    }
}
