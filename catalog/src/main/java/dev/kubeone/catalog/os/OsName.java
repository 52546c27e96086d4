package dev.kubeone.catalog.os;

import java.util.List;

/**
 * A supported operating system.
 *
 * @param name the name used in manifests
 * @param ids the matching values of ID in /etc/os-release
 */
public record OsName(String name, List<String> ids) {
    public OsName {
        ids = List.copyOf(ids);
    }
}
