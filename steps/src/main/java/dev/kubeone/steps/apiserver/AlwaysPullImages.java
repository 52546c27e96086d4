package dev.kubeone.steps.apiserver;

import dev.kubeone.model.manifest.Features;
import java.util.stream.Stream;

/**
 * Forces an image pull for every new pod. See kubernetes.io/docs/reference/access-authn-authz/admission-controllers.
 */
final class AlwaysPullImages implements ApiServerFeature {
    @Override
    public boolean wanted(Features features) {
        return features.alwaysPullImages().enable();
    }

    @Override
    public Stream<String> plugins() {
        return Stream.of("AlwaysPullImages");
    }
}
