package dev.kubeone.manifests.loading;

import java.nio.file.Path;
import java.util.Map;

/** The environment variables and the working directory in which credentials are found. */
public record Caller(Map<String, String> environment, Path directory) {
    public Caller {
        environment = Map.copyOf(environment);
    }

    /** The variable's value, or "" if it is not set. */
    String environment(String name) {
        return environment.getOrDefault(name, "");
    }

    @Override
    public String toString() {
        return environment.size() + " variables in " + directory;
    }
}
