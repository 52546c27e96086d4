package dev.kubeone.steps.addons.objects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.catalog.components.ComponentCatalog;
import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.hosts.Secret;
import dev.kubeone.manifests.templates.UserAddon;
import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.model.messages.ObjectSource;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.PackedAddons;
import dev.kubeone.steps.addons.AddonsExist;
import dev.kubeone.steps.addons.ApplyComponent;
import dev.kubeone.steps.kubernetes.ClusterObjects.DefaultClass;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.DesiredCluster;
import dev.kubeone.steps.secrets.CloudCredentials;
import dev.kubeone.steps.secrets.SealedValues;
import dev.kubeone.steps.secrets.Secrets;
import dev.kubeone.steps.secrets.WorkerSources;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** How the user's addons and the built-in components affect each other. */
class ReplacedComponentsTest {
    private static final String NONE = "cloudProvider: {none: {}}\n";
    private static final String AWS = "cloudProvider: {aws: {}, external: true}\nmachineController: {deploy: false}\n";
    private static final String MAP = "{apiVersion: v1, kind: ConfigMap, metadata: {name: mine}}";

    private static List<ObjectSet> sets(String manifest, Map<String, String> files) {
        return Example.COMPONENTS.of(KubeoneTemplatesTest.manifest(manifest), PackedAddons.of(files));
    }

    private static List<String> installed(String manifest, String... directories) {
        var files = Stream.of(directories).collect(Collectors.toMap(name -> name + "/a.yaml", name -> MAP));
        return UserAddon.of(KubeoneTemplatesTest.manifest(manifest), files).stream()
                .map(UserAddon::name)
                .toList();
    }

    private static String storageClass(String name, boolean isDefault) {
        return "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: %s, annotations: {%s: \"%s\"}}}"
                .formatted(name, DefaultClasses.ANNOTATION, isDefault);
    }

    /** The names of the classes, with a * after a default. */
    private static List<String> classes(List<ObjectSet> sets) {
        return sets.stream()
                .flatMap(set -> set.objects().stream())
                .filter(object -> object.kind().equals("StorageClass"))
                .map(object -> object.name()
                        + (object.tree()
                                        .at("/metadata/annotations")
                                        .path(DefaultClasses.ANNOTATION)
                                        .asBoolean()
                                ? "*"
                                : ""))
                .toList();
    }

    @Test
    void aDirectoryReplacesOnlyAnEnabledComponent() {
        assertThat(sets(NONE, Map.of("cni-cilium/a.yaml", MAP, "ccm-aws/a.yaml", MAP)))
                .noneMatch(ObjectSet::own)
                .anyMatch(set -> set.name().equals("canal"));
        assertThat(installed(NONE, "cni-canal", "cni-weavenet", "cilium", "cluster-autoscaler", "machinecontroller"))
                .containsExactly("cni-canal");
        assertThat(installed(AWS, "ccm-aws", "ccm-azure", "csi-external-snapshotter"))
                .containsExactly("ccm-aws", "csi-external-snapshotter");
    }

    @Test
    void anInstalledAddonIsNotPrunedBecauseItsDirectoryIsIgnored() {
        var manifest = KubeoneTemplatesTest.manifest(NONE);
        var files = PackedAddons.of(Map.of("web/a.yaml", MAP, "cni-cilium/a.yaml", MAP, "ccm-aws/a.yaml", MAP));
        var api = ApiFacts.NONE.toBuilder()
                .components(List.of("cni-cilium", "web"))
                .build();
        var view = ClusterView.of(
                new DesiredCluster(manifest, Example.COMPONENTS, files, RunOptions.NONE),
                new ClusterFacts(Example.facts(manifest, host -> host).hosts(), api, FormerHosts.NONE),
                OsCatalog.shipped());

        assertThat(new AddonsExist().blockers(view))
                .singleElement()
                .asString()
                .contains("addon cni-cilium is installed", "rename the directory");
    }

    @Test
    void optionalAddonsAndAnExternalNetworkNeedOnlyTheirDirectory() {
        assertThat(installed(NONE + "clusterNetwork: {cni: {external: {}}}\n", "cilium", "cni-cilium", "etcd-defrag"))
                .containsExactly("cilium", "etcd-defrag");
    }

    @Test
    void aDefaultClassOfAnAddonIsTheOnlyDefault() {
        assertThat(classes(sets(AWS, Map.of("class.yaml", storageClass("ours", true)))))
                .containsExactly("ours*", "ebs-csi", "standard-v2");
        assertThat(classes(sets(AWS, Map.of("class.yaml", storageClass("standard-v2", false)))))
                .containsExactly("standard-v2", "ebs-csi*");
    }

    @Test
    void theStepOfTheBuiltInClassesRendersWhatWasPlanned() {
        var manifest = KubeoneTemplatesTest.manifest(AWS);
        var files = PackedAddons.of(Map.of("class.yaml", storageClass("ours", true)));
        var view = ClusterView.of(
                new DesiredCluster(manifest, Example.COMPONENTS, files, RunOptions.NONE),
                Example.facts(manifest, host -> host),
                OsCatalog.shipped());
        var component = ComponentCatalog.bundled().find("default-storage-class").orElseThrow();
        var source = ObjectSource.of(new ApplyComponent(component).needed(view).orElseThrow(), manifest, files);

        assertThat(classes(Example.COMPONENTS.of(
                        manifest, Objects.requireNonNull(source).files())))
                .containsExactly("ours*", "ebs-csi", "standard-v2");
    }

    @Test
    void aDefaultClassInTheClusterIsNotJoinedByAnother() {
        var sets = sets(AWS, Map.of());
        var other = new DefaultClass("other", false);

        assertThat(classes(DefaultClasses.besideCluster(sets, cluster(other))))
                .containsExactly("ebs-csi", "standard-v2");
        assertThat(classes(DefaultClasses.besideCluster(sets, cluster(other, new DefaultClass("ebs-csi", true)))))
                .contains("ebs-csi*");
        assertThat(classes(DefaultClasses.besideCluster(sets, cluster(new DefaultClass("pruned", true)))))
                .contains("ebs-csi*");
    }

    private static Supplier<List<DefaultClass>> cluster(DefaultClass... defaults) {
        return () -> List.of(defaults);
    }

    @Test
    void podsOfACopiedCloudAddonGetTheSecretsStoreOnce() {
        var pod =
                "{apiVersion: apps/v1, kind: Deployment, metadata: {name: %s}, spec: {template: {spec: {containers: [{name: a}], volumes: [{name: %s}]}}}}";
        var sets = sets(
                AWS.replace("external: true", "external: true, secretProviderClassName: vault"),
                Map.of("ccm-aws/a.yaml", pod.formatted("a", "data") + "\n---\n" + pod.formatted("b", "secrets-store")));

        assertThat(sets.get(0).objects())
                .extracting(object ->
                        object.tree().at("/spec/template/spec/volumes").findValuesAsText("name"))
                .containsExactly(List.of("data", "secrets-store"), List.of("secrets-store"));
    }

    @Test
    void addonsReadCloudCredentialsOnlyWhenApplied() {
        var manifest = KubeoneTemplatesTest.manifest(
                "cloudProvider: {digitalocean: {}, external: true}\nmachineController: {deploy: false}\n");
        var files = PackedAddons.of(
                        Map.of(
                                "a.yaml",
                                "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {v: '{{ .CredentialsCCM.DO_TOKEN }} {{ .CredentialsCCMHash }}'}}"))
                .withCredentials(Map.of(FileBundle.CLOUD_CONTROLLER, "sealed:credentials"));
        var secrets = Secrets.of(
                new SealedValues() {
                    @Override
                    public Secret open(String reference) {
                        return new Secret("{\"DIGITALOCEAN_TOKEN\": \"the-token\"}");
                    }

                    @Override
                    public String code(String text) {
                        return "code";
                    }
                },
                WorkerSources.of(Map.of(), List.of()));
        var hash = NamedFiles.digest("kubeone-digitaloceanDO_TOKENthe-token");

        assertThat(Example.COMPONENTS
                        .of(manifest, files)
                        .get(0)
                        .objects()
                        .get(0)
                        .json())
                .contains("sealed sealed");
        assertThat(Example.COMPONENTS
                        .opened(manifest, files, new Components.Given(secrets, () -> "", true))
                        .get(0)
                        .objects()
                        .get(0)
                        .json())
                .contains("the-token " + hash);
        assertThat(CloudCredentials.objects(CloudCredentials.references(manifest, files), secrets)
                        .get(0)
                        .tree()
                        .get("data")
                        .fieldNames())
                .toIterable()
                .containsExactly("DIGITALOCEAN_TOKEN", "DO_TOKEN");
        assertThat(Components.redactor(manifest, files, secrets, true).redact("the-token " + hash))
                .doesNotContain("the-token", hash);
    }
}
