package dev.kubeone.steps.os;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.facts.HostFacts.Os;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.pki.TrustCertificates;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.DesiredCluster;
import dev.kubeone.steps.planner.Planner;
import dev.kubeone.steps.planner.Steps;
import dev.kubeone.steps.scripts.Script;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Adding an OS family takes only one catalog directory. The test family is in src/test/resources/catalog/os. */
class NewFamilyTest {
    private static final OsCatalog CATALOG = OsCatalog.of(List.of("debian", "opensuse"));
    private static final Os LEAP = new Os("opensuse-leap", "15.6", "", "openSUSE Leap 15.6");

    @Test
    void plansHostFromFamilyDirectoryAlone() {
        var plan = plan();
        assertThat(plan.blockers()).isEmpty();
        var repositories = step(plan, "ConfigureRepositories").inputs();
        assertThat(repositories)
                .containsEntry("FAMILY", "opensuse")
                .containsEntry("KUBERNETES_REPOSITORY", "https://pkgs.k8s.io/core:/stable:/v1.34/rpm");
        assertThat(repositories.get("KUBERNETES_LIST"))
                .contains("baseurl=https://pkgs.k8s.io/core:/stable:/v1.34/rpm/");
        assertThat(repositories.get("CONTAINERD_LIST")).contains("linux/sles/15/$basearch/stable");
        assertThat(step(plan, "InstallContainerd").inputs()).containsEntry("CONTAINERD_VERSION", "2.3");
        assertThat(step(plan, "InstallKubernetes").inputs()).containsEntry("VARIANT", "opensuse");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ConfigureRepositories",
                "InstallContainerd",
                "InstallKubernetes",
                "FindVersion",
                "PrefetchUpgrade"
            })
    void stepsFindFamilyScripts(String step) {
        assertThat(Script.of(Steps.named(step).getClass(), "opensuse").text()).contains("zypper --quiet");
    }

    @Test
    void genericStepsUseFamilyData() {
        assertThat(Script.of(TrustCertificates.class, "opensuse").text())
                .contains("CERTIFICATE_FOLDER='/etc/pki/trust/anchors'")
                .contains("CERTIFICATE_UPDATE=('update-ca-certificates')");
        assertThat(Script.of(PrepareOs.class, "opensuse").text())
                .contains("UNITS_OFF=('firewalld.service')")
                .contains("PACKAGE_PROXY_FILE=''");
    }

    private static Plan plan() {
        var manifest = Example.manifest();
        var facts = Example.facts(manifest, host -> Example.with(host, LEAP));
        return Planner.plan(
                RunKind.INSTALL, ClusterView.of(DesiredCluster.of(manifest, Example.COMPONENTS), facts, CATALOG));
    }

    private static PlannedStep step(Plan plan, String name) {
        return plan.steps()
                .filter(step -> step.id().equals("cp-1/" + name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no step " + name));
    }
}
