package dev.kubeone.manifests.loading;

import dev.kubeone.model.secret.WorkerSecrets;
import java.nio.file.Path;

/** Keeps a manifest from sending the keys or state of this client and its local worker to a cluster. */
final class OwnFiles {
    static final String WHY = "is one of the worker's own secrets or state files";

    private static final WorkerSecrets OWN = WorkerSecrets.of(System.getenv());

    private OwnFiles() {}

    /** @param directory the user's directory, which may itself be in the state directory */
    static boolean include(Path file, Path directory) {
        return OWN.isKey(file) || (OWN.includes(file) && !OWN.includes(directory));
    }
}
