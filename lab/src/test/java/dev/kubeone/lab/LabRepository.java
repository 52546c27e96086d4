package dev.kubeone.lab;

import java.util.stream.Stream;

/** A package repository of one test that changes over time; see lab/lib/repository.sh. */
final class LabRepository implements AutoCloseable {
    private final LabHosts hosts;
    private final String name;
    private final String url;

    LabRepository(LabHosts hosts, String name) {
        this.hosts = hosts;
        this.name = LabHosts.PREFIX + name;
        url = change("create").strip();
    }

    /** The hosts' manifest at a version, with packages from this repository. */
    String manifest(String cluster, String version) {
        return hosts.manifest(cluster).replaceFirst("kubernetes: .*", "kubernetes: " + version)
                + "packageSources: {kubernetes: {repositoryURL: '" + url + "'}}\n";
    }

    String change(String... command) {
        return hosts.lab(
                Stream.concat(Stream.of("repository", name), Stream.of(command)).toArray(String[]::new));
    }

    @Override
    public void close() {
        change("remove");
    }
}
