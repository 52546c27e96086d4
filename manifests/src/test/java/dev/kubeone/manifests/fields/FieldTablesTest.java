package dev.kubeone.manifests.fields;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.kubeone.manifests.schema.ListOf;
import dev.kubeone.manifests.schema.MapOf;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.manifests.schema.ShapeField;
import dev.kubeone.manifests.schema.Type;
import dev.kubeone.manifests.schema.UpstreamFields;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class FieldTablesTest {
    /** Path patterns or prefixes of the fields that upstream KubeOne does not have. */
    private static final List<String> OURS = List.of(
            "apiVersion",
            "kind",
            "apiEndpoint.virtualIP",
            "apiEndpoint.shutdownDelaySeconds",
            "apiEndpoint.watchdog",
            "packageSources.",
            "proxy.username",
            "proxy.password",
            "addons.addons[].dependsOn",
            "addons.deleteData",
            "drain.",
            "dynamicWorkers[].clusterAPI.",
            "upgrade.",
            "hostPolicy.",
            "hooks.",
            "site",
            "backupRecipients",
            "features.podSecurity.",
            "features.cisHardening.",
            "controlPlaneComponents.etcd.version",
            "clusterNetwork.cni.flannel.",
            "controlPlaneComponents.etcd.flags",
            "kubeadm.",
            "files[].",
            "clusterNetwork.kubeProxy.nftables");

    @Test
    void theTablesHaveTheFieldsOfTheRecordsInTheirOrder() {
        assertSame(KubeOneCluster.class, ClusterFields.SHAPE, "");
    }

    private static void assertSame(Class<?> record, Shape<?> shape, String path) {
        List<String> components = Arrays.stream(record.getRecordComponents())
                .map(FieldTablesTest::nameOf)
                // It records whether the field before it was written.
                .filter(name -> !name.equals("explicit"))
                .toList();
        assertThat(shape.fields().stream().<String>map(ShapeField::name).toList())
                .as(path)
                .isEqualTo(components);
        for (int i = 0; i < components.size(); i++) {
            Shape<?> inner = Shape.in(shape.fields().get(i).type());
            if (inner != null) {
                assertSame(recordIn(record.getRecordComponents()[i]), inner, path + "/" + components.get(i));
            }
        }
    }

    /** A record component cannot be named {@code wait}. */
    private static String nameOf(RecordComponent component) {
        JsonProperty other = component.getAccessor().getAnnotation(JsonProperty.class);
        return other == null ? component.getName() : other.value();
    }

    private static Class<?> recordIn(RecordComponent component) {
        if (component.getGenericType() instanceof ParameterizedType generic) {
            java.lang.reflect.Type[] arguments = generic.getActualTypeArguments();
            return (Class<?>) arguments[arguments.length - 1];
        }
        return component.getType();
    }

    @Test
    void everyFieldIsOneOfKubeOnesOrKnownAsOurs() {
        Set<String> strangers = new TreeSet<>();
        leaves(ClusterFields.SHAPE, "").stream()
                .filter(leaf -> OURS.stream().noneMatch(leaf::startsWith)
                        && !leaf.matches(".*[.](sshPrivateKeyPassphrase|sudoPassword)"))
                .filter(leaf -> !leaf.matches(
                        ".*[.](podPidsLimit|extraConfig|(extraArgs|extraEnvs|extraVolumes|patches)\\[].*)"))
                .filter(leaf -> !UpstreamFields.leaves().contains(leaf))
                .forEach(strangers::add);

        assertThat(strangers).isEmpty();
    }

    @Test
    void kubeOnesManifestHas242LeafFields() {
        List<String> all = UpstreamFields.leaves();
        List<String> ours = leaves(ClusterFields.SHAPE, "");
        System.out.printf(
                "%d of %d leaf fields are supported%n",
                all.stream().filter(ours::contains).count(), all.size());

        assertThat(all).hasSize(242).doesNotHaveDuplicates();
    }

    @Test
    void everyFieldHasAMeaningThatIsASentence() {
        assertThat(fields(ClusterFields.SHAPE))
                .allSatisfy(
                        field -> assertThat(field.meaning()).as(field.name()).endsWith("."));
    }

    private static List<ShapeField> fields(Shape<?> shape) {
        List<ShapeField> all = new ArrayList<>(shape.fields());
        shape.fields().stream()
                .map(field -> Shape.in(field.type()))
                .filter(inner -> inner != null)
                .forEach(inner -> all.addAll(fields(inner)));
        return all;
    }

    private static List<String> leaves(Shape<?> shape, String path) {
        List<String> leaves = new ArrayList<>();
        for (ShapeField field : shape.fields()) {
            String here = (path.isEmpty() ? "" : path + ".") + field.name() + suffix(field.type());
            Shape<?> inner = Shape.in(field.type());
            // KubeOne's list treats a taint, and a provider without fields, as a single leaf.
            boolean leaf =
                    inner == null || inner.fields().isEmpty() || field.name().equals("taints");
            leaves.addAll(leaf ? List.of(here) : leaves(inner, here));
        }
        return leaves;
    }

    private static String suffix(Type<?> type) {
        return type instanceof ListOf<?> ? "[]" : type instanceof MapOf<?> ? "{}" : "";
    }
}
