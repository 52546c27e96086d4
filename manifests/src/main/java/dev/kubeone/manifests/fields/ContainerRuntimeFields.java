package dev.kubeone.manifests.fields;

import static dev.kubeone.manifests.fields.Kinds.flag;
import static dev.kubeone.manifests.fields.Kinds.text;
import static dev.kubeone.manifests.fields.Kinds.texts;

import dev.kubeone.manifests.rules.TextCheck;
import dev.kubeone.manifests.schema.Field;
import dev.kubeone.manifests.schema.MapOf;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.model.manifest.ContainerRuntime;
import dev.kubeone.model.manifest.Containerd;
import dev.kubeone.model.manifest.ContainerdRegistry;
import java.util.List;
import java.util.Map;

/** Fields of {@link ContainerRuntime}. */
final class ContainerRuntimeFields {
    static final Field<Boolean> SKIP_VERIFY =
            flag("insecureSkipVerify", "Skip verification of the registry's TLS certificate.");
    static final Shape<ContainerdRegistry.TlsConfig> TLS =
            Kinds.shape("registry TLS", v -> new ContainerdRegistry.TlsConfig(v.get(SKIP_VERIFY)), SKIP_VERIFY);

    static final Field<String> USERNAME =
            Field.of("username", Kinds.SECRET, "Reference to the username.").like("env:REGISTRY_USER");
    static final Field<String> PASSWORD =
            Field.of("password", Kinds.SECRET, "Reference to the password.").like("env:REGISTRY_PASSWORD");
    static final Field<String> AUTH = Field.of("auth", Kinds.SECRET, "Reference to the base64-encoded `user:password`.")
            .like("file:/etc/kubeone/registry-auth");
    static final Field<String> IDENTITY_TOKEN = Field.of(
                    "identityToken", Kinds.SECRET, "Reference to an identity token.")
            .like("env:REGISTRY_TOKEN");
    static final Shape<ContainerdRegistry.Auth> AUTH_SHAPE = Kinds.shape(
            "registry credentials",
            v -> new ContainerdRegistry.Auth(v.get(USERNAME), v.get(PASSWORD), v.get(AUTH), v.get(IDENTITY_TOKEN)),
            USERNAME,
            PASSWORD,
            AUTH,
            IDENTITY_TOKEN);

    static final Field<List<String>> MIRRORS = texts(
                    "mirrors", TextCheck.MIRROR, "Mirrors to try, in order, before the registry itself.")
            .like("[https://mirror.example.com]");
    static final Field<Boolean> OVERRIDE_PATH =
            flag("overridePath", "Treat mirror URLs as including the full path of the registry API.");
    static final Field<ContainerdRegistry.TlsConfig> TLS_CONFIG =
            Field.of("tlsConfig", TLS, "TLS settings for the mirrors.");
    static final Field<ContainerdRegistry.Auth> REGISTRY_AUTH =
            Field.of("auth", AUTH_SHAPE, "Credentials for the registry.").orNull();
    static final Shape<ContainerdRegistry> REGISTRY = Kinds.shape(
            "registry",
            v -> new ContainerdRegistry(v.get(MIRRORS), v.get(OVERRIDE_PATH), v.get(TLS_CONFIG), v.get(REGISTRY_AUTH)),
            MIRRORS,
            OVERRIDE_PATH,
            TLS_CONFIG,
            REGISTRY_AUTH);

    static final Field<Map<String, ContainerdRegistry>> REGISTRIES = Field.of(
                    "registries",
                    new MapOf<>(TextCheck.REGISTRY_KEY, REGISTRY),
                    "Mirrors and credentials per registry. `*` matches all other registries.")
            .like("{docker.io: {mirrors: [https://mirror.example.com]}}");
    static final Field<Boolean> DEVICE_OWNERSHIP = flag(
            "deviceOwnershipFromSecurityContext",
            "Set device ownership to the user and group of the pod's security context.");
    static final Field<String> SANDBOX_IMAGE = text(
                    "sandboxImage", TextCheck.IMAGE, "Image of the pod sandbox (pause) container.")
            .orDerived("the pause image of the Kubernetes version, pulled from `overwriteRegistry` if set")
            .like("registry.k8s.io/pause:3.10.1");
    static final Shape<Containerd> CONTAINERD = Kinds.shape(
            "containerd",
            v -> new Containerd(v.get(REGISTRIES), v.get(DEVICE_OWNERSHIP), v.get(SANDBOX_IMAGE)),
            REGISTRIES,
            DEVICE_OWNERSHIP,
            SANDBOX_IMAGE);

    static final Field<Containerd> CONTAINERD_FIELD = Field.of("containerd", CONTAINERD, "containerd settings.");
    static final Shape<ContainerRuntime> SHAPE =
            Kinds.shape("container runtime", v -> new ContainerRuntime(v.get(CONTAINERD_FIELD)), CONTAINERD_FIELD);

    private ContainerRuntimeFields() {}
}
