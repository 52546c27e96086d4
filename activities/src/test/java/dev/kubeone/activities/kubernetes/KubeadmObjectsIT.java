package dev.kubeone.activities.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.activities.kubernetes.api.ApiCalls;
import dev.kubeone.activities.kubernetes.api.ApiConnection;
import dev.kubeone.activities.kubernetes.kubeadm.Fabric8KubeadmAddons;
import dev.kubeone.model.manifest.Versions;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.steps.Golden;
import dev.kubeone.steps.ObservedCluster;
import dev.kubeone.steps.check.ScratchHost;
import dev.kubeone.steps.dns.RestoreAddons;
import dev.kubeone.steps.kubeadm.KubeadmConfig;
import dev.kubeone.steps.kubeadm.KubeadmSettings;
import dev.kubeone.steps.kubernetes.KubeadmObject;
import dev.kubeone.testing.MirrorReleases;
import dev.kubeone.testing.NeedsLab;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Lets every kubeadm of the lab's mirror create its objects in a real API server, and restores them with the step's script. */
@NeedsLab
class KubeadmObjectsIT {
    /** The phases of {@code kubeadm init} that create no object, apart from the temporary ones of joins. */
    private static final String OTHER_PHASES =
            "preflight|certs|kubeconfig|etcd|control-plane|kubelet-start|wait-control-plane"
                    + "|upload-certs|mark-control-plane|kubelet-finalize|show-join-command";

    private static final String CREATE = """
            for phase in 'upload-config all' 'bootstrap-token --skip-token-print' 'addon all'; do
              kubeadm init phase $phase --config kubeadm.yaml
            done
            """;

    /** A service account has no fields, and thus no manager. Without controllers, only kubeadm creates any. */
    private static final String LIST = """
            kubectl get "$(kubectl api-resources --verbs list,delete -o name | grep -vxE 'nodes|endpoints' | paste -sd ,)" -A --show-managed-fields \\
              -o 'jsonpath={range .items[*]}{.kind} {.metadata.namespace}/{.metadata.name} {.metadata.managedFields[*].manager}{"\\n"}{end}' |
              sed -nE 's/(bootstrap-token)-[a-z0-9]+/\\1/; s/^(ServiceAccount [^ ]+).*/\\1 kubeadm/; s/ kubeadm$//p' | LC_ALL=C sort
            """;

    private static final String RIGHTS = """
            kubectl get clusterrolebindings,clusterroles,rolebindings,roles,serviceaccounts -A \\
              -o 'jsonpath={range .items[*]}{.kind} {.metadata.name} {.roleRef}{.subjects}{.rules}{"\\n"}{end}' | grep -E 'kubeadm|coredns|kube-proxy'
            """;

    private final ObservedCluster cluster = new ObservedCluster();

    @TempDir
    private Path root;

    private LoopbackApiServer server;
    private KubernetesClient client;
    private ScratchHost host;

    @BeforeEach
    void start() throws IOException {
        server = new LoopbackApiServer("v" + LoopbackApiServer.RELEASE, Files.createDirectory(root.resolve("api")));
        client = server.client();
        client.resource(new NodeBuilder()
                        .withNewMetadata()
                        .withName("cp-1")
                        .addToLabels("kubernetes.io/hostname", "cp-1")
                        .addToAnnotations("test", "true")
                        .endMetadata()
                        .build())
                .create();
        host = new ScratchHost(root).file("/etc/kubernetes/admin.conf", server.kubeconfig());
    }

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    @ParameterizedTest
    @MethodSource("dev.kubeone.testing.MirrorReleases#versions")
    void everyObjectThatKubeadmCreatesIsKnown(String version) {
        initialize(version);

        var created = shell(LIST);
        if (Boolean.getBoolean("golden.update")
                || Files.exists(KubeadmObjectsTest.RECORDED.resolve(version + ".txt"))) {
            Golden.check("kubeadm-objects/" + version + ".txt", created + "\n");
        }
        KubeadmObjectsTest.assertKnown(version, created.lines().toList());
        assertThat(shell(MirrorReleases.binary(version, "kubeadm") + " init --help | sed -nE 's/^([a-z-]+)  .*/\\1/p'")
                        .lines())
                .filteredOn(phase -> !phase.matches(OTHER_PHASES))
                .containsExactly("upload-config", "bootstrap-token", "addon");
        assertThat(differences(version)).isEmpty();
        assertThat(KubeadmSettings.of(
                        setting("kubeadm-config", "ClusterConfiguration"), setting("kubelet-config", "kubelet")))
                .as("an upgrade would report kubeadm's defaults as the user's settings")
                .isSubsetOf(new KubeadmConfig(cluster.view()).settings());

        if (KubeadmObject.of(version).contains(KubeadmObject.KUBELET_CLIENT)) {
            assertRestored(version, List.of(KubeadmObject.KUBELET_CLIENT));
        }
    }

    @Test
    void deletedRightsAreReportedAndRestoredAsKubeadmCreatesThem() {
        var version = LoopbackApiServer.RELEASE;
        initialize(version);

        // Kind by kind, so that the repair of a binding does not hide a missing repair of its role.
        for (var kind : KubeadmObject.Kind.values()) {
            assertRestored(
                    version,
                    KubeadmObject.of(version).stream()
                            .filter(object -> object.kind() == kind)
                            .toList());
        }

        assertThat(differences("1.35.5"))
                .as("objects of an older backup under a newer control plane")
                .containsExactly(Difference.missing("ClusterRoleBinding kubeadm:apiserver-kubelet-client"));
        restore("1.35.5");
        assertThat(shell(RIGHTS))
                .containsPattern("kubeadm:apiserver-kubelet-client .*system:kubelet-api-admin.*"
                        + "\"User\",\"name\":\"kube-apiserver-kubelet-client\"");
    }

    private void assertRestored(String version, List<KubeadmObject> objects) {
        var before = rights();
        var paths = objects.stream().map(KubeadmObject::path).toList();
        shell("kubectl -n kube-system delete "
                + String.join(
                        " ", paths.stream().map(path -> path.replace(' ', '/')).toList()));

        assertThat(differences(version)).extracting(Difference::path).isEqualTo(paths);
        restore(version);

        assertThat(rights()).isEqualTo(before);
    }

    /** Returns the words of each object. The order of a binding's subjects has no effect. */
    private List<List<String>> rights() {
        return shell(RIGHTS).lines().map(KubeadmObjectsIT::words).toList();
    }

    private static List<String> words(String line) {
        return Stream.of(line.split("[^\\w:.*/-]+")).sorted().toList();
    }

    private void restore(String version) {
        cluster.api = cluster.api.withObjectDrift(Map.of(RestoreAddons.NAME, differences(version)));
        var step = new RestoreAddons();
        var planned = step.needed(cluster.view(), cluster.view().controlPlanes().get(0));

        assertThat(host.tryJob(step.script(""), planned.orElseThrow().inputs())).endsWith("exit code 0");
        assertThat(differences(version)).isEmpty();
    }

    private void initialize(String version) {
        cluster.manifest =
                cluster.manifest.toBuilder().versions(new Versions(version)).build();
        var view = cluster.view();
        var kubeconfig = " \"$@\" --kubeconfig " + root.resolve("etc/kubernetes/admin.conf");
        host.file(
                        "/kubeadm.yaml",
                        new KubeadmConfig(view).init(view.controlPlanes().get(0)))
                .command("kubeadm", MirrorReleases.binary(version, "kubeadm") + kubeconfig)
                .command("kubectl", "HOME=" + root + " " + MirrorReleases.binary(version, "kubectl") + kubeconfig);
        shell(CREATE);
    }

    private List<Difference> differences(String version) {
        return new Fabric8KubeadmAddons(new ApiCalls(new ApiConnection(client, null))).differences(version);
    }

    private String setting(String name, String key) {
        return client.configMaps()
                .inNamespace("kube-system")
                .withName(name)
                .get()
                .getData()
                .get(key);
    }

    private String shell(String commands) {
        return host.commands("set -euo pipefail; cd " + root + "\n" + commands).strip();
    }
}
