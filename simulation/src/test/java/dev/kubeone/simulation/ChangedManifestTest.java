package dev.kubeone.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.kubeone.activities.notices.Notices;
import dev.kubeone.activities.observe.ObservationActivitiesImpl;
import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.ApiRequest;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.HostRequest;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.model.messages.ObjectSource;
import dev.kubeone.model.messages.PlanRequest;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.StepInputBuilder;
import dev.kubeone.model.messages.WorkerFacts;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.observe.HostObserver;
import dev.kubeone.steps.planner.Steps;
import dev.kubeone.steps.services.ConfigureKubeProxy;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A change to the manifest of a running cluster is applied, refused or reported as a warning. Settings that are no
 * longer managed remain unchanged.
 */
class ChangedManifestTest {
    @TempDir
    static Path folder;

    private static SimulatedWorld world;
    private static ObservationActivitiesImpl look;

    @BeforeAll
    static void install() throws IOException {
        world = new SimulatedWorld(folder, 2000);
        look = new ObservationActivitiesImpl(
                WorkerFacts.silent(true, "test", ""),
                new HostObserver(world.hosts(), OsCatalog.shipped()),
                SimulatedServices.of(world),
                OsCatalog.shipped(),
                Notices.NONE);
        var manifest = ManifestText.with("{}");
        plan(RunKind.INSTALL, manifest).steps().forEach(step -> run(manifest, step));
    }

    @Test
    void withoutAChangeThereIsNothingToDo() throws IOException {
        assertThat(plan(RunKind.APPLY, ManifestText.with("{}")).steps())
                .extracting(step -> step.id() + ": " + step.reason())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{staticWorkers: {hosts: [{labels: {a: b}}]}}",
                "{staticWorkers: {hosts: [{annotations: {a: b}}]}}",
                "{staticWorkers: {hosts: [{taints: [{key: a, value: b, effect: NoSchedule}]}]}}",
                "{staticWorkers: {hosts: [{kubelet: {maxPods: 50}}]}}",
                "{staticWorkers: {hosts: [{hostname: w-2}]}}",
                "{staticWorkers: {hosts: [{privateAddress: 10.0.0.9}]}}",
                "{controlPlane: {hosts: [{privateAddress: 10.0.0.9}]}}",
                "{apiEndpoint: {host: 192.0.2.77}}",
                "{apiEndpoint: {port: 7443}}",
                "{versions: {kubernetes: 1.34.5}}",
                "{versions: {kubernetes: 1.34.3}}",
                "{containerRuntime: {containerd: {registries: {r.example.com: {mirrors: ['https://m.example.com']}}}}}",
                "{containerRuntime: {containerd: {sandboxImage: 'r.example.com/pause:3.10'}}}",
                "{clusterNetwork: {podSubnet: 10.200.0.0/16}}",
                "{clusterNetwork: {serviceSubnet: 10.97.0.0/16}}",
                "{clusterNetwork: {serviceDomainName: other.local}}",
                "{clusterNetwork: {kubeProxy: {ipvs: {scheduler: lc}}}}",
                "{clusterNetwork: {cni: {flannel: {mtu: 1400}}}}",
                "{clusterNetwork: {cni: {flannel: null, canal: {}}}}",
                "{proxy: {http: 'http://p.example.com:3128'}}",
                "{features: {coreDNS: {replicas: 3}}}",
                "{features: {metricsServer: {enable: false}}}",
                "{features: {nodeLocalDNS: {deploy: false}}}",
                "{registryConfiguration: {overwriteRegistry: r.example.com}}",
                "{loggingConfig: {containerLogMaxSize: 20Mi}}",
                "{kubeletConfig: {maxPods: 60}}",
                "{kubeletConfig: {systemReserved: {memory: 300Mi}}}",
                "{addons: {addons: [{name: etcd-defrag}]}}",
            })
    void aChangeIsNotPassedOver(String change) throws IOException {
        var plan = plan(RunKind.APPLY, ManifestText.with(change));

        assertThat(plan.nothingToDo()
                        && plan.blockers().isEmpty()
                        && plan.warnings().isEmpty())
                .as("nothing to do")
                .isFalse();
    }

    @Test
    void aChangeOfKubeProxyFindsItsPods() throws IOException {
        var inputs = new ConfigureKubeProxy.Inputs(Map.of("mode", "nftables"), Optional.empty(), Optional.empty());
        var step = Need.of(new ConfigureKubeProxy(), "it differs")
                .inputs(inputs)
                .timeoutSeconds(40)
                .planned()
                .orElseThrow();
        var manifest = ManifestText.with("{}");

        assertThatCode(() -> run(manifest, step)).doesNotThrowAnyException();
    }

    private static Plan plan(RunKind kind, KubeOneCluster manifest) {
        var hosts = manifest.hosts().stream()
                .map(host -> look.observeHost(new HostRequest(manifest, host)))
                .toList();
        var api = look.observeApi(new ApiRequest(manifest, hosts, kind, FileBundle.EMPTY, false, false, List.of()));
        return look.plan(new PlanRequest(
                kind,
                manifest,
                FileBundle.EMPTY,
                new ClusterFacts(hosts, api, FormerHosts.NONE),
                RunOptions.NONE.withFix(EnumSet.allOf(DriftKind.class))));
    }

    private static void run(KubeOneCluster manifest, PlannedStep step) {
        var input = StepInputBuilder.builder()
                .workers(List.of())
                .files(NamedFiles.NONE)
                .leftOut(List.of())
                .cluster("demo")
                .runId("run-1")
                .fence(1)
                .step(step)
                .target(target(manifest, step))
                .controlPlanes(manifest.controlPlane().hosts())
                .source(ObjectSource.of(step, manifest, FileBundle.EMPTY))
                .build();
        List<String> output = new ArrayList<>();
        Steps.named(step.name()).run(new StepContext(input, SimulatedServices.of(world), output::add));
    }

    private static HostConfig target(KubeOneCluster manifest, PlannedStep step) {
        return manifest.hosts().stream()
                .filter(host -> host.displayName().equals(step.host()))
                .findFirst()
                .orElseGet(manifest::leader);
    }
}
