package dev.kubeone.manifests.fields;

import static dev.kubeone.manifests.fields.Kinds.map;
import static dev.kubeone.manifests.fields.Kinds.number;
import static dev.kubeone.manifests.fields.Kinds.text;
import static dev.kubeone.manifests.fields.Kinds.texts;

import dev.kubeone.manifests.rules.LargeNumberCheck;
import dev.kubeone.manifests.rules.NumberCheck;
import dev.kubeone.manifests.rules.TextCheck;
import dev.kubeone.manifests.schema.Choice;
import dev.kubeone.manifests.schema.Field;
import dev.kubeone.manifests.schema.LargeNumber;
import dev.kubeone.manifests.schema.MapOf;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.model.manifest.ControlPlaneComponents;
import dev.kubeone.model.manifest.LoggingConfig;
import dev.kubeone.model.manifest.TlsCipherSuites;
import java.util.List;
import java.util.Map;

/** Fields of {@link ControlPlaneComponents}, {@link TlsCipherSuites} and {@link LoggingConfig}. */
final class ComponentFields {

    static final Field<Map<String, String>> FLAGS = map(
                    "flags",
                    TextCheck.FLAG,
                    TextCheck.ANY,
                    "Command-line flags, without leading dashes. They take precedence over the built-in flags.")
            .like("{v: \"4\"}");
    static final Field<Map<String, Boolean>> FEATURE_GATES = Field.of(
                    "featureGates",
                    new MapOf<>(TextCheck.FEATURE_GATE, Kinds.SWITCH),
                    "Feature gates for the component.")
            .like("{ContextualLogging: true}");
    static final Shape<ControlPlaneComponents.Component> COMPONENT = Kinds.shape(
            "component settings",
            v -> new ControlPlaneComponents.Component(
                    v.get(FLAGS),
                    v.get(FEATURE_GATES),
                    v.get(PodFields.ARGS),
                    v.get(PodFields.ENVS),
                    v.get(PodFields.VOLUMES),
                    v.get(PodFields.PATCHES)),
            FLAGS,
            FEATURE_GATES,
            PodFields.ARGS,
            PodFields.ENVS,
            PodFields.VOLUMES,
            PodFields.PATCHES);
    static final Field<ControlPlaneComponents.Component> CONTROLLER_MANAGER =
            Field.of("controllerManager", COMPONENT, "kube-controller-manager.");
    static final Field<ControlPlaneComponents.Component> SCHEDULER =
            Field.of("scheduler", COMPONENT, "kube-scheduler.");
    static final Field<ControlPlaneComponents.Component> API_SERVER =
            Field.of("apiServer", COMPONENT, "kube-apiserver.");

    static final Field<Long> QUOTA = Field.of(
                    "quotaBackendBytes",
                    new LargeNumber(LargeNumberCheck.ETCD_QUOTA),
                    "Maximum size of the etcd database in bytes.")
            .orNull()
            .like("8589934592");
    static final Field<String> RETENTION = text(
                    "autoCompactionRetention", TextCheck.ANY, "Amount of history to retain, as a duration or a number.")
            .like("8h");
    static final Field<String> MODE = Field.of(
                    "autoCompactionMode",
                    new Choice(List.of("periodic", "revision")),
                    "How `autoCompactionRetention` is interpreted.")
            .like("periodic");
    static final Field<String> ETCD_VERSION = text(
                    "version",
                    TextCheck.VERSION,
                    "A patch version of the etcd minor release that kubeadm installs. The image tag gets the suffix `-0` unless the version has one.")
            .orDerived("the version that kubeadm selects")
            .like("3.6.11");
    static final Field<ControlPlaneComponents.Etcd> ETCD = Field.of(
            "etcd",
            Kinds.shape(
                    "etcd settings",
                    v -> new ControlPlaneComponents.Etcd(
                            v.get(QUOTA),
                            v.get(RETENTION),
                            v.get(MODE),
                            v.get(ETCD_VERSION),
                            v.get(FLAGS),
                            v.get(PodFields.ARGS),
                            v.get(PodFields.ENVS),
                            v.get(PodFields.VOLUMES),
                            v.get(PodFields.PATCHES)),
                    QUOTA,
                    RETENTION,
                    MODE,
                    ETCD_VERSION,
                    FLAGS,
                    PodFields.ARGS,
                    PodFields.ENVS,
                    PodFields.VOLUMES,
                    PodFields.PATCHES),
            "etcd.");
    static final Shape<ControlPlaneComponents> COMPONENTS = Kinds.shape(
            "control plane components",
            v -> new ControlPlaneComponents(
                    v.get(CONTROLLER_MANAGER), v.get(SCHEDULER), v.get(API_SERVER), v.get(ETCD)),
            CONTROLLER_MANAGER,
            SCHEDULER,
            API_SERVER,
            ETCD);

    static final Field<List<String>> SUITES_API = suites("apiServer", "Cipher suites for the API server.");
    static final Field<List<String>> SUITES_ETCD = suites("etcd", "Cipher suites for etcd.");
    static final Field<List<String>> SUITES_KUBELET = suites("kubelet", "Cipher suites for the kubelet.");
    static final Shape<TlsCipherSuites> SUITES = Kinds.shape(
            "TLS cipher suites",
            v -> new TlsCipherSuites(v.get(SUITES_API), v.get(SUITES_ETCD), v.get(SUITES_KUBELET)),
            SUITES_API,
            SUITES_ETCD,
            SUITES_KUBELET);

    static final Field<String> LOG_SIZE = text(
                    "containerLogMaxSize", TextCheck.QUANTITY, "Size at which a container's log is rotated.")
            .or("100Mi");
    static final Field<Integer> LOG_FILES = number(
                    "containerLogMaxFiles", NumberCheck.POSITIVE, "Maximum number of log files per container.")
            .or(5);
    static final Shape<LoggingConfig> LOGGING =
            Kinds.shape("logging", v -> new LoggingConfig(v.get(LOG_SIZE), v.get(LOG_FILES)), LOG_SIZE, LOG_FILES);

    private static Field<List<String>> suites(String name, String meaning) {
        return texts(name, TextCheck.CIPHER_SUITE, meaning)
                .orDerived("the component's defaults")
                .like("[TLS_AES_128_GCM_SHA256, TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256]");
    }

    private ComponentFields() {}
}
