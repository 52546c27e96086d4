package dev.kubeone.steps.apiserver;

import dev.kubeone.manifests.files.NamedFile;
import dev.kubeone.model.manifest.Features;
import java.util.stream.Stream;

/** Limits the rate of events that the API server accepts, using a user-supplied configuration file. */
final class EventRateLimit implements ApiServerFeature {
    static final String PATH = AdmissionConfiguration.DIRECTORY + "/event-rate-limit.yaml";

    private static final String PLUGIN = "EventRateLimit";

    @Override
    public boolean wanted(Features features) {
        return features.eventRateLimit().enable();
    }

    @Override
    public Stream<String> plugins() {
        return Stream.of(PLUGIN);
    }

    @Override
    public Stream<HostFile> files() {
        return Stream.of(new HostFile(PATH, Content.named(NamedFile.EVENT_RATE_LIMIT), PLUGIN));
    }
}
