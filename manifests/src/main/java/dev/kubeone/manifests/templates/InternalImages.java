package dev.kubeone.manifests.templates;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.kubeone.catalog.components.VersionedImage;
import dev.kubeone.catalog.objects.Images;
import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.catalog.resources.Resource;
import dev.kubeone.catalog.templates.GoLiterals;
import dev.kubeone.manifests.gotemplate.Go;
import dev.kubeone.manifests.schema.Suggestions;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.Map;
import java.util.TreeMap;

/** The images that templates request by KubeOne's names. */
final class InternalImages {
    private static final Map<String, VersionedImage> ALL = read();

    private InternalImages() {}

    /** The method {@code .InternalImages.Get}. */
    static Go.Callable get(KubeOneCluster manifest) {
        var images = of(manifest);
        return Go.Callable.including("{{ get " + GoLiterals.of(images) + " . | required (printf \"line "
                        + Go.Callable.LINE + ": .InternalImages has no image named %q\" .) }}")
                .giving(name -> images.containsKey(name.toString())
                        ? images.get(name.toString())
                        : Go.Unavailable.because(
                                "is not an image that KubeOne names",
                                Suggestions.to(name.toString(), images.keySet())
                                        .map(Suggestions::didYouMean)
                                        .orElse("Specify the image itself")));
    }

    private static Map<String, String> of(KubeOneCluster manifest) {
        var version = manifest.versions().kubernetes();
        var registry = manifest.registryConfiguration().overwriteRegistry();
        var images = new TreeMap<String, String>();
        ALL.forEach((name, image) -> images.put(name, image.of(version, registry)));
        KubernetesReleases.bundled()
                .of(version)
                .ifPresent(release -> images.put(
                        "PauseImage",
                        Images.in(
                                registry,
                                KubernetesReleases.REGISTRY + "/pause:"
                                        + release.imageTagsOf(version).pause())));
        return images;
    }

    private static Map<String, VersionedImage> read() {
        return new Resource(InternalImages.class, "images.yaml")
                .read(text -> new YAMLMapper().readValue(text, new TypeReference<Map<String, VersionedImage>>() {}));
    }
}
