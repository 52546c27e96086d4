package dev.kubeone.steps.files;

import dev.kubeone.manifests.files.NamedFile;
import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.manifest.ControlPlaneComponents;
import dev.kubeone.model.manifest.CustomFile;
import dev.kubeone.model.manifest.PodSettings;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A file of the manifest, as a host must have it.
 *
 * @param content the text or a reference to it; "" for a secret
 * @param digest identifies the content; for a secret, it is keyed and reveals nothing
 * @param readers the control plane components that restart when the file changes
 */
public record WantedFile(CustomFile file, String content, String digest, List<String> readers) {
    public static List<WantedFile> on(ClusterView view, HostView host) {
        var files = view.manifest().files();
        return IntStream.range(0, files.size())
                .filter(index -> files.get(index).belongsOn(host.config(), host.controlPlane()))
                .mapToObj(index -> of(view, host, files.get(index), NamedFile.customFile(index)))
                .toList();
    }

    private static WantedFile of(ClusterView view, HostView host, CustomFile file, String field) {
        var readers = view.manifest().controlPlaneComponents().byField().entrySet().stream()
                .filter(component -> host.controlPlane() && reads(component.getValue(), file.path()))
                .map(component -> ControlPlaneComponents.program(component.getKey()))
                .toList();
        if (!file.secret().isEmpty()) {
            var code = view.references().secrets().map(secrets -> secrets.code(secrets.resolve(file.secret())));
            return new WantedFile(file, "", code.orElse(""), readers);
        }
        return file.source().isEmpty()
                ? new WantedFile(file, view.files().referenceTo(file.content()), Sha256.hex(file.content()), readers)
                : new WantedFile(
                        file, view.files().reference(field), view.files().digestOf(field), readers);
    }

    /** A flag can also name a file in one of kubeadm's own volumes. */
    private static boolean reads(PodSettings component, String path) {
        return component.extraVolumes().stream()
                        .anyMatch(volume ->
                                (path + "/").startsWith(volume.hostPath().replaceFirst("/?$", "/")))
                || component.flags().containsValue(path)
                || component.extraArgs().stream().anyMatch(flag -> flag.value().equals(path));
    }

    /** Identifies the content and the mode in the host's list of written files. */
    public String id() {
        return digest + ":" + file.permissions();
    }
}
