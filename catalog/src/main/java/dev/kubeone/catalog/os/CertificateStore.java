package dev.kubeone.catalog.os;

import java.util.List;

/**
 * The location of an operating system's additional trusted CA certificates.
 *
 * @param folder the directory that contains one file per certificate
 * @param suffix the file extension, without a dot
 * @param update the command and arguments that reload the directory
 */
public record CertificateStore(String folder, String suffix, List<String> update) {
    public CertificateStore {
        update = List.copyOf(update);
    }
}
