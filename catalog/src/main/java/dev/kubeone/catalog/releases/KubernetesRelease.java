package dev.kubeone.catalog.releases;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;

/**
 * A minor release of Kubernetes.
 *
 * @param minor such as {@code 1.34}
 * @param newest the latest patch version known to this build, such as {@code 1.34.4}; used for intermediate upgrades
 * @param supportedUntil the upstream end-of-life date, such as {@code 2026-10-27}
 * @param kubeadmApi the apiVersion of the kubeadm configuration, such as {@code kubeadm.k8s.io/v1beta4}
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

    /** Whether {@link #imageTagsOf} has an exact match for this version. */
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
