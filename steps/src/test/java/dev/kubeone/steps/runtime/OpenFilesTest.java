package dev.kubeone.steps.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.manifest.PackageSources;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.UpgradeExample;
import dev.kubeone.steps.check.ScratchHost;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.scripts.Script;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OpenFilesTest {
    private static final String DROP_IN = "etc/systemd/system/containerd.service.d/00-kubeone-limits.conf";

    @TempDir
    private Path root;

    @Test
    void aNewNodeGetsAHighLimit() {
        var view = Example.bareCluster();

        run(new InstallContainerd().needed(view, view.hosts().get(0)).orElseThrow(), "1024");

        assertThat(root.resolve(DROP_IN)).content().endsWith("LimitNOFILE=1048576\n");
    }

    @Test
    void aReplacedRuntimeKeepsItsLimitAlsoInARetry() {
        var view = running("1.7.27");
        var step = new InstallContainerd().needed(view, view.hosts().get(0)).orElseThrow();

        new ScratchHost(root).node();
        run(step, "infinity");
        run(step, "1024");

        assertThat(root.resolve(DROP_IN)).content().endsWith("LimitNOFILE=infinity:infinity\n");
        assertThat(new RuntimeGuards.ContainerdSettings().warnings(view))
                .isNotEmpty()
                .allMatch(text -> text.contains("Schema 1") && text.contains("io_uring"));
    }

    private static ClusterView running(String containerd) {
        var view = UpgradeExample.at("1.34.4").wanted();
        var sources = view.manifest().packageSources();
        var manifest = view.manifest().toBuilder()
                .packageSources(new PackageSources(
                        sources.kubernetes(),
                        new PackageSources.ContainerdPackages("https://example.com", "2.3"),
                        sources.cniPlugins(),
                        null))
                .build();
        var hosts = view.facts().hosts().stream()
                .map(host -> host.toBuilder()
                        .software(new HostFacts.Software(
                                containerd, "1.34.4", "1.34.4", "1.34.4", true, List.of(), List.of(), List.of()))
                        .build())
                .toList();
        return Example.wanted(manifest, new ClusterFacts(hosts, view.facts().api(), FormerHosts.NONE));
    }

    private void run(PlannedStep step, String limit) {
        var output = new ScratchHost(root)
                .file("/var/lib/kubeone/cluster", "demo")
                .command("systemctl", "echo " + limit)
                .tryJob(Script.file("runtime/open-files.sh"), step.inputs());
        assertThat(output).endsWith("exit code 0");
    }
}
