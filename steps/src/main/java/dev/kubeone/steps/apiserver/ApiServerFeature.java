package dev.kubeone.steps.apiserver;

import dev.kubeone.model.manifest.Features;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.NamedFiles;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Something that the API server does because the manifest says so: its flags, mounts, files and admission plugin. A new one
 * is a class and a line in {@link ApiServerFeatures}; kubeadm's configuration, observers, drift and scripts follow. See
 * {@code docs/adding-a-field.md}.
 */
public interface ApiServerFeature {
    boolean wanted(Features features);

    /** Its flags besides those of admission, by name; asked only where it is wanted. */
    default Map<String, String> flags(KubeOneCluster manifest) {
        return Map.of();
    }

    /** What the names of its flags begin with; nobody else's do. */
    default List<String> flagPrefixes() {
        return List.of();
    }

    /** What the server's pod must see of its host; asked only where it is wanted. */
    default Stream<Mount> mounts(KubeOneCluster manifest) {
        return Stream.of();
    }

    /** Names of admission plugins that are switched on. */
    default Stream<String> plugins() {
        return Stream.of();
    }

    /** Files on control planes, wanted or not. */
    default Stream<HostFile> files() {
        return Stream.of();
    }

    /**
     * A folder or file of the host that the server's pod sees at the same path.
     *
     * @param type of {@code hostPath}: File, Directory, DirectoryOrCreate
     */
    record Mount(String name, String path, boolean readOnly, String type) {}

    /**
     * A file that flags of the feature name.
     *
     * @param path where it is on the host, below {@link #FOLDER}
     * @param content the text, or what stands for it in a step's inputs
     * @param configures the admission plugin that it configures, or ""
     */
    record HostFile(String path, Content content, String configures) {
        /** What is here is put back with the old flags where a server does not become ready. */
        static final String FOLDER = "/etc/kubernetes/kubeone/";

        public HostFile {
            if (!path.startsWith(FOLDER)) {
                throw new IllegalArgumentException(path + " is not in " + FOLDER);
            }
        }
    }

    /** Where a file's text comes from. */
    interface Content {
        /** The text, or what stands for it in a step's inputs. */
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

        /** A file that comes with the manifest, by the field that names it. */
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
