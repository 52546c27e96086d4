package dev.kubeone.model.manifest;

import dev.kubeone.catalog.limits.InputLimit;
import java.util.List;

/**
 * A file on hosts. At most one of {@code source}, {@code content} and {@code secret} is set; without any, the file is empty.
 *
 * @param source a path relative to the manifest
 * @param secret a secret reference
 * @param mode in octal, or "" for the default
 * @param hosts {@link #CONTROL_PLANE}, {@link #WORKERS}, hostnames and addresses; empty for all hosts
 */
public record CustomFile(String path, String source, String content, String secret, String mode, List<String> hosts) {
    /** In bytes. A script gets the content as a variable, which Linux limits to 128 KiB. */
    public static final int LARGEST = InputLimit.HOST_FILE.most();

    public static final String CONTROL_PLANE = "controlPlane";
    public static final String WORKERS = "workers";

    public CustomFile {
        hosts = List.copyOf(hosts);
    }

    /** Returns the mode as three octal digits. */
    public String permissions() {
        return mode.isEmpty() ? (secret.isEmpty() ? "644" : "600") : mode.substring(mode.length() - 3);
    }

    public boolean belongsOn(HostConfig host, boolean controlPlane) {
        return hosts.isEmpty()
                || hosts.contains(controlPlane ? CONTROL_PLANE : WORKERS)
                || hosts.stream().anyMatch(host::isCalled);
    }

    public CustomFile withContent(String other) {
        return new CustomFile(path, source, other, secret, mode, hosts);
    }
}
