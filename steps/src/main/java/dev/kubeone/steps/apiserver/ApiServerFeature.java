package dev.kubeone.steps.apiserver;

import dev.kubeone.model.manifest.Features;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.NamedFiles;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * An optional API server feature with its flags, mounts, files and admission plugins. To add one, write a class and
 * list it in {@link ApiServerFeatures}; the kubeadm configuration, observers, drift detection and scripts use that
 * list. See {@code docs/contributing/adding-a-field.md}.
 */
public interface ApiServerFeature {
    boolean wanted(Features features);

    /** Returns the flags by name, excluding admission flags. Called only if the feature is enabled. */
    default Map<String, String> flags(KubeOneCluster manifest) {
        return Map.of();
    }

    /** Returns the prefixes of the feature's flags. No other flag may use them. */
    default List<String> flagPrefixes() {
        return List.of();
    }

    /** Returns the host paths to mount in the API server's pod. Called only if the feature is enabled. */
    default Stream<Mount> mounts(KubeOneCluster manifest) {
        return Stream.of();
    }

    /** Returns the admission plugins to enable. */
    default Stream<String> plugins() {
        return Stream.of();
    }

    /** Returns the feature's files on control plane hosts, whether or not it is enabled. */
    default Stream<HostFile> files() {
        return Stream.of();
    }

    /**
     * A host directory or file that is mounted at the same path in the API server's pod.
     *
     * @param type the {@code hostPath} type: File, Directory or DirectoryOrCreate
     */
    record Mount(String name, String path, boolean readOnly, String type) {}

    /**
     * A file referenced by the feature's flags.
     *
     * @param path the path on the host, under {@link #DIRECTORY}
     * @param configures the admission plugin that it configures, or ""
     */
    record HostFile(String path, Content content, String configures) {
        /** This directory is rolled back with the flags if the API server does not become ready. */
        static final String DIRECTORY = "/etc/kubernetes/kubeone/";

        public HostFile {
            if (!path.startsWith(DIRECTORY)) {
                throw new IllegalArgumentException(path + " is not in " + DIRECTORY);
            }
        }
    }

    /** The source of a file's content. */
    interface Content {
        /** Returns the text, or a reference to it for a step's inputs. */
        String text(KubeOneCluster manifest, NamedFiles files);

        /** SHA-256 of the text in hex. */
        String digest(KubeOneCluster manifest, NamedFiles files);

        /** A file that is the same in every cluster. */
        static Content of(String text) {
            return new Content() {
                @Override
                public String text(KubeOneCluster manifest, NamedFiles files) {
                    return text;
                }

                @Override
                public String digest(KubeOneCluster manifest, NamedFiles files) {
                    return NamedFiles.digest(text);
                }
            };
        }

        /** A file sent with the manifest, identified by the field that references it. */
        static Content named(String field) {
            return new Content() {
                @Override
                public String text(KubeOneCluster manifest, NamedFiles files) {
                    return files.reference(field);
                }

                @Override
                public String digest(KubeOneCluster manifest, NamedFiles files) {
                    return files.digestOf(field);
                }
            };
        }
    }
}
