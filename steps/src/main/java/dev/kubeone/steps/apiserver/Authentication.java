package dev.kubeone.steps.apiserver;

import dev.kubeone.manifests.files.NamedFile;
import dev.kubeone.model.manifest.Features;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Authenticates users with a user-supplied AuthenticationConfiguration. */
final class Authentication implements ApiServerFeature {
    private static final String PATH = HostFile.DIRECTORY + "authentication.yaml";
    private static final String FLAG = "authentication-config";

    @Override
    public boolean wanted(Features features) {
        return features.authenticationConfiguration().enable();
    }

    @Override
    public Map<String, String> flags(KubeOneCluster manifest) {
        return Map.of(FLAG, PATH);
    }

    @Override
    public List<String> flagPrefixes() {
        return List.of(FLAG);
    }

    @Override
    public Stream<Mount> mounts(KubeOneCluster manifest) {
        return Stream.of(new Mount("kubeone-authentication", PATH, true, "File"));
    }

    @Override
    public Stream<HostFile> files() {
        return Stream.of(new HostFile(PATH, Content.named(NamedFile.AUTHENTICATION), ""));
    }
}
