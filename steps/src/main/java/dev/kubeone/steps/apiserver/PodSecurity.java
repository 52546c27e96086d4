package dev.kubeone.steps.apiserver;

import dev.kubeone.catalog.components.Component;
import dev.kubeone.model.components.WantedComponents;
import dev.kubeone.model.manifest.Features;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.steps.render.Yaml;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Sets Pod Security defaults for namespaces without labels. The plugin itself is always enabled. See
 * kubernetes.io/docs/tasks/configure-pod-container/enforce-standards-admission-controller.
 */
final class PodSecurity implements ApiServerFeature {
    private static final String PATH = AdmissionConfiguration.DIRECTORY + "/pod-security.yaml";

    @Override
    public boolean wanted(Features features) {
        return features.podSecurity().restricts();
    }

    @Override
    public Stream<HostFile> files() {
        return Stream.of(new HostFile(PATH, new Defaults(), "PodSecurity"));
    }

    private static final class Defaults implements Content {
        @Override
        public String text(KubeOneCluster manifest, NamedFiles files) {
            var wanted = manifest.features().podSecurity();
            return Yaml.documents(List.of(Yaml.fields()
                    .put("apiVersion", "pod-security.admission.config.k8s.io/v1")
                    .put("kind", "PodSecurityConfiguration")
                    .put(
                            "defaults",
                            Yaml.fields()
                                    .put("enforce", wanted.enforce())
                                    .put("enforce-version", "latest")
                                    .put("audit", wanted.audit())
                                    .put("audit-version", "latest")
                                    .put("warn", wanted.warn())
                                    .put("warn-version", "latest")
                                    .map())
                    .put(
                            "exemptions",
                            Yaml.fields()
                                    .put("namespaces", namespaces(manifest))
                                    .put("runtimeClasses", wanted.exemptions().runtimeClasses())
                                    .put("usernames", wanted.exemptions().usernames())
                                    .map())
                    .map()));
        }

        @Override
        public String digest(KubeOneCluster manifest, NamedFiles files) {
            return NamedFiles.digest(text(manifest, files));
        }

        /** Exempts system namespaces, because no node becomes Ready if the network plugin's pods are rejected. */
        private static List<String> namespaces(KubeOneCluster manifest) {
            var namespaces =
                    new TreeSet<>(manifest.features().podSecurity().exemptions().namespaces());
            namespaces.add("kube-system");
            WantedComponents.of(manifest).stream().map(Component::namespace).forEach(namespaces::add);
            return List.copyOf(namespaces);
        }
    }
}
