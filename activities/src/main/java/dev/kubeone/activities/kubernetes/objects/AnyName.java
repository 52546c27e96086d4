package dev.kubeone.activities.kubernetes.objects;

import dev.kubeone.activities.kubernetes.api.ApiNames;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Addresses users' objects. The name of a role or binding may contain spaces and other characters that Fabric8 does not escape. */
public final class AnyName {
    private AnyName() {}

    /** Returns a name for {@code withName}. */
    public static String escaped(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("%3A", ":");
    }

    /** For requests that do not send the object: get, delete, and patches as text. */
    public static Resource<HasMetadata> resource(KubernetesClient client, HasMetadata object) {
        var name = escaped(object.getMetadata().getName());
        if (name.equals(object.getMetadata().getName())) {
            return client.resource(object);
        }
        var copy = client.getKubernetesSerialization().clone(object);
        copy.getMetadata().setName(name);
        return client.resource(copy);
    }

    /** Applies the object on the server, and takes over conflicting fields. */
    public static HasMetadata apply(KubernetesClient client, HasMetadata object) {
        return apply(client, object, forced());
    }

    /** Returns what {@link #apply} would store. */
    static HasMetadata dryRun(KubernetesClient client, HasMetadata object) {
        return apply(client, object, forced().withDryRun(List.of("All")));
    }

    public static HasMetadata apply(KubernetesClient client, HasMetadata object, PatchContext.Builder how) {
        return resource(client, object)
                .patch(
                        how.withPatchType(PatchType.SERVER_SIDE_APPLY).build(),
                        client.getKubernetesSerialization().asJson(object));
    }

    private static PatchContext.Builder forced() {
        return new PatchContext.Builder().withFieldManager(ApiNames.MANAGER).withForce(true);
    }
}
