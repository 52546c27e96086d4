package dev.kubeone.steps.apiserver;

import dev.kubeone.manifests.files.NamedFile;
import dev.kubeone.model.manifest.Features;
import java.util.stream.Stream;

/** Assigns node selectors to pods by namespace, using a user-supplied configuration file. */
final class PodNodeSelector implements ApiServerFeature {
    static final String PATH = AdmissionConfiguration.DIRECTORY + "/pod-node-selector.yaml";

    private static final String PLUGIN = "PodNodeSelector";

    @Override
    public boolean wanted(Features features) {
        return features.podNodeSelector().enable();
    }

    @Override
    public Stream<String> plugins() {
        return Stream.of(PLUGIN);
    }

    @Override
    public Stream<HostFile> files() {
        return Stream.of(new HostFile(PATH, Content.named(NamedFile.POD_NODE_SELECTOR), PLUGIN));
    }
}
