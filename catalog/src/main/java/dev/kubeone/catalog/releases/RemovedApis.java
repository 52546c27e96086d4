package dev.kubeone.catalog.releases;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.catalog.resources.Resource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** API versions that were removed from Kubernetes, according to the deprecated API migration guide. */
public final class RemovedApis {
    private final List<Removed> removed;

    private RemovedApis(List<Removed> removed) {
        this.removed = List.copyOf(removed);
    }

    /**
     * @param api group and version
     * @param removedIn the first minor release without it
     * @param instead group and version to use, or ""
     */
    public record Removed(String api, String kind, String removedIn, String instead) {}

    /** Returns the bundled catalog. */
    public static RemovedApis shipped() {
        var removed = new ArrayList<Removed>();
        new Resource(RemovedApis.class, "/catalog/removed-apis.yaml")
                .read(new YAMLMapper()::readTree)
                .get("removed")
                .forEach(entry -> read(entry, removed));
        return new RemovedApis(removed);
    }

    private static void read(JsonNode entry, List<Removed> removed) {
        entry.get("kinds")
                .forEach(kind -> removed.add(new Removed(
                        entry.get("api").asText(),
                        kind.asText(),
                        entry.get("in").asText(),
                        entry.path("instead").asText())));
    }

    /** Returns the distinct APIs that the objects use and that the given version no longer serves. */
    public List<Removed> usedIn(Collection<KubeObject> objects, String version) {
        return objects.stream()
                .map(object -> used(object, version))
                .flatMap(Optional::stream)
                .distinct()
                .toList();
    }

    private Optional<Removed> used(KubeObject object, String version) {
        return removed.stream()
                .filter(entry ->
                        entry.api().equals(object.apiVersion()) && entry.kind().equals(object.kind()))
                .filter(entry -> gone(entry.removedIn(), version))
                .findFirst();
    }

    /**
     * Whether an API is no longer served in a version.
     *
     * @param removedIn the minor release that removed the API, such as "1.32"
     * @param version such as "1.34.4"
     */
    public static boolean gone(String removedIn, String version) {
        return minor(removedIn) <= minor(version);
    }

    private static int minor(String version) {
        return Integer.parseInt(version.split("\\.", 3)[1]);
    }
}
