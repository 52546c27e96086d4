package dev.kubeone.model.manifest;

import static dev.kubeone.model.fields.NumberCheck.ETCD_QUOTA;
import static dev.kubeone.model.fields.TextCheck.FEATURE_GATE;
import static dev.kubeone.model.fields.TextCheck.FLAG;
import static dev.kubeone.model.fields.TextCheck.VERSION;

import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.Field;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Settings for control plane components. They take precedence over the built-in settings.
 *
 * @param controllerManager kube-controller-manager.
 * @param scheduler kube-scheduler.
 * @param apiServer kube-apiserver.
 * @param etcd etcd.
 */
@Block("control plane components")
public record ControlPlaneComponents(Component controllerManager, Component scheduler, Component apiServer, Etcd etcd) {

    /** Returns the components by the name of their field. */
    public Map<String, PodSettings> byField() {
        return new TreeMap<>(Map.of(
                "apiServer", apiServer, "controllerManager", controllerManager, "scheduler", scheduler, "etcd", etcd));
    }

    /** Returns the name of the binary, container and static pod for a key of {@link #byField}. */
    public static String program(String field) {
        return switch (field) {
            case "apiServer" -> "kube-apiserver";
            case "controllerManager" -> "kube-controller-manager";
            case "scheduler" -> "kube-scheduler";
            default -> field;
        };
    }

    /**
     * The API server, the controller manager or the scheduler.
     *
     * @param flags Command-line flags, without leading dashes. They take precedence over the built-in flags.
     * @param featureGates Feature gates for the component.
     * @param extraArgs Flags that may repeat. The values of one name keep their order and replace the built-in value.
     * @param extraEnvs Environment variables of the component.
     * @param extraVolumes Host paths to mount. The component restarts when one of the manifest's {@code files} in them changes.
     * @param patches kubeadm patches for the static pod, applied in order.
     */
    @Block("component settings")
    public record Component(
            @Field(keys = FLAG, like = "{v: \"4\"}") Map<String, String> flags,

            @Field(keys = FEATURE_GATE, like = "{ContextualLogging: true}")
            Map<String, Boolean> featureGates,

            List<Flag> extraArgs,
            List<Variable> extraEnvs,
            List<Volume> extraVolumes,
            List<Patch> patches)
            implements PodSettings {

        public Component {
            flags = Sorted.copyOf(flags);
            featureGates = Sorted.copyOf(featureGates);
            extraArgs = List.copyOf(extraArgs);
            extraEnvs = List.copyOf(extraEnvs);
            extraVolumes = List.copyOf(extraVolumes);
            patches = List.copyOf(patches);
        }
    }

    /**
     * @param quotaBackendBytes Maximum size of the etcd database in bytes.
     * @param autoCompactionRetention Amount of history to retain, as a duration or a number.
     * @param autoCompactionMode How {@code autoCompactionRetention} is interpreted.
     * @param version A patch version of the etcd minor release that kubeadm installs. The image tag gets the suffix {@code -0}
     *     unless the version has one.
     * @param flags Command-line flags, without leading dashes. They take precedence over the built-in flags.
     * @param extraArgs Flags that may repeat. The values of one name keep their order and replace the built-in value.
     * @param extraEnvs Environment variables of the component.
     * @param extraVolumes Host paths to mount. The component restarts when one of the manifest's {@code files} in them changes.
     * @param patches kubeadm patches for the static pod, applied in order.
     */
    @RecordBuilder
    @Block("etcd settings")
    public record Etcd(
            @Field(in = ETCD_QUOTA, like = "8589934592") @Nullable
            Long quotaBackendBytes,

            @Field(like = "8h") String autoCompactionRetention,

            @Field(
                    oneOf = {"periodic", "revision"},
                    like = "periodic")
            String autoCompactionMode,

            @Field(is = VERSION, shown = "the version that kubeadm selects", like = "3.6.11")
            String version,

            @Field(keys = FLAG, like = "{v: \"4\"}") Map<String, String> flags,
            List<Flag> extraArgs,
            List<Variable> extraEnvs,
            List<Volume> extraVolumes,
            List<Patch> patches)
            implements PodSettings {

        public Etcd {
            flags = Sorted.copyOf(flags);
            extraArgs = List.copyOf(extraArgs);
            extraEnvs = List.copyOf(extraEnvs);
            extraVolumes = List.copyOf(extraVolumes);
            patches = List.copyOf(patches);
        }

        /** The image tag of {@link #version}, if that Kubernetes version ships the same minor release of etcd. */
        public Optional<String> imageTag(String kubernetes) {
            var plain = version.replaceFirst("^v", "");
            return KubernetesReleases.bundled()
                    .of(kubernetes)
                    .map(release -> release.etcd().substring(0, release.etcd().lastIndexOf('.') + 1))
                    .filter(plain::startsWith)
                    .map(minor -> plain.contains("-") ? plain : plain + "-0");
        }
    }
}
