package dev.kubeone.catalog.releases;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;

/**
 * A minor release of Kubernetes.
 *
 * @param minor {@code 1.34}
 * @param newest the newest patch version known when this build was made: {@code 1.34.4}; an upgrade that passes through the
 *     release goes to it
 * @param supportedUntil the last day on which Kubernetes corrects faults in it: {@code 2026-10-27}
 * @param kubeadmApi apiVersion of kubeadm's configuration: {@code kubeadm.k8s.io/v1beta4}
 * @param imageTags in ascending order of patch versions; not empty
 */
public record KubernetesRelease(
        String minor, String newest, String supportedUntil, String kubeadmApi, List<ImageTags> imageTags) {

    public KubernetesRelease {
        imageTags = List.copyOf(imageTags);
    }

    public boolean supportedOn(LocalDate day) {
        return !day.isAfter(LocalDate.parse(supportedUntil));
    }

    /** The image tags of a version of this release, or those of the nearest patch version whose tags are known. */
    public ImageTags imageTagsOf(String version) {
        return imageTags.stream()
                .min(Comparator.comparingInt(tags -> tags.distanceTo(patch(version))))
                .orElseThrow();
    }

    /** Whether {@link #imageTagsOf} returns the tags of this very version. */
    public boolean knowsImageTagsOf(String version) {
        return imageTagsOf(version).distanceTo(patch(version)) == 0;
    }

    /** The tag of the etcd image of the {@link #newest} patch version. */
    public String etcd() {
        return imageTagsOf(newest).etcd();
    }

    private static int patch(String version) {
        return Integer.parseInt(version.substring(version.lastIndexOf('.') + 1));
    }
}
