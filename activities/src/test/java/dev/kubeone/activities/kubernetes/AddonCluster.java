package dev.kubeone.activities.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.activities.kubernetes.api.ApiConnection;
import dev.kubeone.activities.kubernetes.api.ApiNames;
import dev.kubeone.activities.kubernetes.api.KubeconfigTexts;
import dev.kubeone.activities.kubernetes.objects.ApplySet;
import dev.kubeone.activities.kubernetes.objects.Fabric8Objects;
import dev.kubeone.activities.kubernetes.objects.SetMembers;
import dev.kubeone.catalog.objects.Manifests;
import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.helm.HelmTemplates;
import dev.kubeone.hosts.Secret;
import dev.kubeone.manifests.files.NamedFile;
import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.ApiRequest;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.model.messages.ObjectSource;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.StepInputBuilder;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.addons.UserDataPruned;
import dev.kubeone.steps.addons.objects.Components;
import dev.kubeone.steps.helm.LostHelmValues;
import dev.kubeone.steps.index.FeatureIndex;
import dev.kubeone.steps.kubernetes.ClusterApi;
import dev.kubeone.steps.kubernetes.ClusterApis;
import dev.kubeone.steps.observe.AddonDrift;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.DesiredCluster;
import dev.kubeone.steps.planner.Steps;
import dev.kubeone.steps.secrets.Secrets;
import dev.kubeone.steps.step.Progress;
import dev.kubeone.steps.step.StepContext;
import dev.kubeone.steps.step.StepServices;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Plans and runs the steps for addons and Helm releases against a real API server, as a worker does. */
final class AddonCluster implements AutoCloseable, ClusterApis {
    private static final Set<String> FEATURES = Set.of("user-addons", "helm-releases", "unwanted-components");
    private static final Components COMPONENTS = new Components(new HelmTemplates());

    private final Runnable stop;
    private final KubernetesClient client;
    private final StepServices services;

    AddonCluster(Path folder) throws IOException {
        this(new LoopbackApiServer("v" + LoopbackApiServer.RELEASE, folder));
    }

    private AddonCluster(LoopbackApiServer server) {
        this(server.client(), server::close);
    }

    AddonCluster(KubernetesClient client, Runnable stop) {
        this.client = client;
        this.stop = stop;
        // These steps use no hosts, snapshots or URLs.
        services = new StepServices(null, this, null, Secrets.WITHOUT_KEY, null, COMPONENTS);
    }

    /**
     * A manifest with its files.
     *
     * @param addons manifests by their path in the addons directory
     * @param settings additional fields of the manifest's {@code addons}
     * @param releases entries of {@code helmReleases}, each with its chart files; empty for a chart from a repository
     */
    record Wanted(Map<String, String> addons, String settings, Map<String, Map<String, String>> releases) {
        static final Wanted NOTHING = new Wanted(Map.of(), "", Map.of());

        Wanted addon(String name, String... objects) {
            var all = new TreeMap<>(addons);
            all.put(name + "/objects.yaml", String.join("\n---\n", objects));
            return new Wanted(all, settings, releases);
        }

        Wanted settings(String fields) {
            return new Wanted(addons, fields, releases);
        }

        /** Adds a release in a namespace of the same name. */
        Wanted release(String name, String fields, String... objects) {
            return release(name, fields, Map.of("templates/objects.yaml", String.join("\n---\n", objects)));
        }

        Wanted release(String name, String fields, Map<String, String> files) {
            var all = new LinkedHashMap<>(releases);
            all.put("{chart: ./" + name + ", namespace: " + name + ", " + fields + "}", files);
            return new Wanted(addons, settings, all);
        }

        KubeOneCluster manifest() {
            return ManifestReader.of(
                            """
                    apiVersion: kubeone.k8c.io/v1beta2
                    kind: KubeOneCluster
                    name: demo
                    versions: {kubernetes: %s}
                    cloudProvider: {none: {}}
                    clusterNetwork: {cni: {external: {}}}
                    controlPlane: {hosts: [{publicAddress: 192.0.2.11}]}
                    features: {metricsServer: {enable: false}, nodeLocalDNS: {deploy: false}}
                    addons: {path: addons, %s}
                    helmReleases: [%s]
                    """.formatted(LoopbackApiServer.RELEASE, settings, String.join(", ", releases.keySet())))
                    .read()
                    .manifest();
        }

        FileBundle files() {
            var charts = new TreeMap<String, String>();
            var all = List.copyOf(releases.values());
            IntStream.range(0, all.size())
                    .filter(n -> !all.get(n).isEmpty())
                    .forEach(n -> charts.put(NamedFile.helmChart(n), Archives.chart(all.get(n))));
            var archive = Base64.getEncoder().encodeToString(Archives.of(addons));
            return FileBundle.ofAddons(NamedFiles.digest(addons.toString()), archive)
                    .with(NamedFiles.pack(charts));
        }
    }

    /** The steps for addons and releases, and the warnings of their guards. */
    record Planned(Wanted wanted, List<PlannedStep> steps, List<String> warnings) {
        String reasons() {
            return steps.stream().map(PlannedStep::reason).collect(Collectors.joining("\n"));
        }
    }

    Planned plan(Wanted wanted) {
        var manifest = wanted.manifest();
        var request = new ApiRequest(manifest, List.of(), RunKind.APPLY, wanted.files(), false, false, List.of());
        var api = connect(List.of());
        var facts = AddonDrift.observe(api, api.facts(), request, COMPONENTS, Secrets.WITHOUT_KEY);
        var view = ClusterView.of(
                new DesiredCluster(manifest, COMPONENTS, wanted.files(), RunOptions.NONE),
                new ClusterFacts(Example.facts(manifest, host -> host).hosts(), facts, FormerHosts.NONE),
                OsCatalog.shipped());
        var features = FeatureIndex.ALL.stream()
                .filter(each -> FEATURES.contains(each.name()))
                .toList();
        return new Planned(
                wanted,
                features.stream()
                        .flatMap(feature -> feature.onCluster().stream())
                        .flatMap(step -> step.all(view).stream())
                        .toList(),
                Stream.of(new UserDataPruned(), new LostHelmValues(false))
                        .flatMap(guard -> guard.warnings(view).stream())
                        .toList());
    }

    /** Plans, runs the plan and checks that the next one is empty. Returns the messages of the steps. */
    String apply(Wanted wanted) {
        return apply(plan(wanted));
    }

    String apply(Planned plan) {
        var messages = run(plan, "run-1", line -> {});
        assertThat(plan(plan.wanted()).reasons()).as("the next plan").isEmpty();
        return messages;
    }

    /** Runs one attempt of each step. */
    String run(Planned plan, String run, Progress progress) {
        var manifest = plan.wanted().manifest();
        var messages = new ArrayList<String>();
        for (var step : plan.steps()) {
            var input = StepInputBuilder.builder()
                    .workers(List.of())
                    .leftOut(List.of())
                    .cluster(manifest.name())
                    .runId(run)
                    .step(step)
                    .target(manifest.leader())
                    .controlPlanes(manifest.controlPlane().hosts())
                    .files(plan.wanted().files().named())
                    .source(ObjectSource.of(step, manifest, plan.wanted().files()))
                    .build();
            messages.add(Steps.named(step.name())
                    .run(new StepContext(input, services, progress))
                    .message());
        }
        return String.join("\n", messages);
    }

    /**
     * Removes the records of all addons and releases. Also deletes addon objects, so that a later addon with the same
     * name does not find them.
     */
    void forget() {
        for (var set : new ApiReading(client).facts().components()) {
            SetMembers.of(client, new ApplySet(client, set).kinds())
                    .forEach(object -> client.resource(object).delete());
        }
        client.configMaps()
                .inNamespace(ApiNames.SYSTEM)
                .withLabel(ApplySet.NAME_LABEL)
                .delete();
        client.configMaps()
                .inNamespace(ApiNames.SYSTEM)
                .withName(ApiNames.STATE)
                .delete();
        client.secrets()
                .inAnyNamespace()
                .withLabel("owner", "helm")
                .list()
                .getItems()
                .forEach(secret -> client.resource(secret).delete());
    }

    KubernetesClient client() {
        return client;
    }

    /** Creates an object as a user or a controller does. */
    HasMetadata create(String yaml) {
        return client.resource(parsed(yaml)).create();
    }

    /** Sets an object's status as a controller or kubelet does. */
    void status(String yaml, String status) {
        var patch = Manifests.parse("{apiVersion: v1, kind: Status, metadata: {name: x}, status: " + status + "}")
                .get(0)
                .tree();
        client.resource(parsed(yaml))
                .subresource("status")
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        patch.retain("status").toString());
    }

    /** The object in the cluster, unless it is missing or being deleted. */
    Optional<HasMetadata> find(String yaml) {
        var object = parsed(yaml);
        return Optional.of(object)
                .filter(each -> Fabric8Objects.isServed(client, each))
                .map(each -> client.resource(each).get())
                .filter(found -> found.getMetadata().getDeletionTimestamp() == null);
    }

    /** The UID of each object, or "deleted". */
    List<String> uids(String... objects) {
        return Stream.of(objects)
                .map(yaml ->
                        find(yaml).map(found -> found.getMetadata().getUid()).orElse("deleted"))
                .toList();
    }

    JsonNode tree(String yaml) {
        return client.getKubernetesSerialization().convertValue(find(yaml).orElseThrow(), JsonNode.class);
    }

    private HasMetadata parsed(String yaml) {
        return Fabric8Objects.typed(client, Manifests.parse(yaml)).get(0);
    }

    @Override
    public ClusterApi connect(List<HostConfig> controlPlanes) {
        return new Fabric8ClusterApi(new ApiConnection(client, null));
    }

    @Override
    public Secret kubeconfig(List<HostConfig> controlPlanes) {
        return new Secret(KubeconfigTexts.of(client.getConfiguration()));
    }

    @Override
    public void close() {
        client.close();
        stop.run();
    }
}
