package dev.kubeone.catalog.os;

import java.util.List;
import java.util.stream.Stream;

/** The two managed package repository files on a host. */
public record RepositoryFiles(FileTemplate kubernetes, FileTemplate containerd) {
    /** The valid placeholders. {@code @REPOSITORY@} is the repository's base URL. */
    public static final List<String> PLACEHOLDERS =
            List.of("REPOSITORY", "ARCHITECTURE", "OS_ID", "OS_CODENAME", "OS_MAJOR");

    public Stream<String> paths() {
        return Stream.of(kubernetes.path(), containerd.path());
    }
}
