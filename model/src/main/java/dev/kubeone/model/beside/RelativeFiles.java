package dev.kubeone.model.beside;

import java.util.List;
import java.util.Optional;

/** Provides access to files referenced by a manifest. Relative paths are resolved against the manifest's directory. */
public interface RelativeFiles {
    /** Skips file access and assumes that all referenced files are valid. */
    RelativeFiles NOBODY_LOOKS = (path, largest) -> Optional.empty();

    /**
     * Returns the file's content, or empty if file access is skipped.
     *
     * @param largest the maximum size in bytes
     * @throws FileRefusedException if the file cannot be read
     */
    Optional<byte[]> read(String path, int largest);

    /** Locates a chart or values file, for which KubeOne and Helm follow links and start at the working directory. */
    default Located locate(String path) {
        return new Located(path, "");
    }

    /**
     * @param path the argument for {@link #read}
     * @param warning why another file might have been meant, or ""
     */
    record Located(String path, String warning) {}

    /** Returns the hidden files of an addons directory that are not applied although they contain objects. */
    default List<String> hidden(String path) {
        return List.of();
    }

    /** @throws FileRefusedException if the directory cannot be bundled, or has an invalid file */
    default void requireAddons(String path) {}
}
