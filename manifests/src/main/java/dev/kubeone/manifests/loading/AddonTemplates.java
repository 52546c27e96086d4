package dev.kubeone.manifests.loading;

import dev.kubeone.manifests.credentials.CredentialCatalog;
import dev.kubeone.manifests.credentials.CredentialsFile;
import dev.kubeone.manifests.gotemplate.CheckedTemplate;
import dev.kubeone.manifests.gotemplate.Go;
import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.manifests.templates.CloudData;
import dev.kubeone.manifests.templates.TemplateData;
import dev.kubeone.manifests.templates.TemplateInputs;
import dev.kubeone.manifests.templates.UserAddon;
import dev.kubeone.model.manifest.CertificateAuthority;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.secret.FreeValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;

/** The user's addons as far as they are known without a worker: checked against their data, but not rendered. */
final class AddonTemplates {
    private final KubeOneCluster manifest;
    private final Map<String, String> texts;
    private final Map<String, String> credentials;

    /**
     * @param texts the files of the addons directory
     * @param credentials the entries of the credentials file
     */
    AddonTemplates(KubeOneCluster manifest, Map<String, String> texts, Map<String, String> credentials) {
        this.manifest = withBundle(manifest);
        this.texts = texts;
        this.credentials = credentials;
    }

    /** Returns the files that are applied, by path. */
    Map<String, CheckedTemplate> files() {
        var data = TemplateData.ofAddons(manifest, CloudData.hidden(manifest, Go.Marker.UNKNOWN));
        var files = new TreeMap<String, CheckedTemplate>();
        for (var addon : UserAddon.of(manifest, texts)) {
            if (addon.templated()) {
                files.putAll(data.addon(addon, inputs(addon.name())).files());
            } else {
                addon.files()
                        .forEach(
                                (path, text) -> files.put(path, new CheckedTemplate(text, text, List.of(), List.of())));
            }
        }
        return files;
    }

    private TemplateInputs inputs(String addon) {
        var parameters = new TreeMap<String, Object>(manifest.addons().globalParams());
        entry(CredentialsFile.ADDON_PARAMETERS, CredentialsFile::readNested)
                .getOrDefault(addon, Map.of())
                .forEach((name, secret) -> parameters.put(name, Go.Marker.UNKNOWN));
        manifest.addons().addons().stream()
                .filter(entry -> entry.name().equals(addon))
                .forEach(entry -> parameters.putAll(entry.params()));
        parameters.replaceAll((name, value) -> value instanceof String written ? known(name, written) : value);
        var secrets = new TreeMap<String, Object>();
        CredentialCatalog.bundled().names().forEach(name -> secrets.put("Credentials/" + name, Go.Marker.UNKNOWN));
        entry(CredentialsFile.CUSTOM, CredentialsFile::read)
                .forEach((name, secret) -> secrets.put("CustomCredentials/" + name, Go.Marker.UNKNOWN));
        return new TemplateInputs(parameters, secrets, Go.Marker.UNKNOWN);
    }

    private static Object known(String name, String written) {
        var value = FreeValue.of(FreeValue.Place.PARAMETER, name, written);
        return value.kind() == FreeValue.Kind.TEXT ? value.text() : Go.Marker.UNKNOWN;
    }

    /** A malformed entry is reported when the credentials are collected for a run. */
    private <T> Map<String, T> entry(String name, BiFunction<String, Diagnostics, Optional<Map<String, T>>> reader) {
        return Optional.ofNullable(credentials.get(name))
                .flatMap(text -> reader.apply(text, new Diagnostics()))
                .orElse(Map.of());
    }

    /** Templates see the content of a bundle file as an inline bundle. */
    private static KubeOneCluster withBundle(KubeOneCluster manifest) {
        var authority = manifest.certificateAuthority();
        return authority.file().isEmpty()
                ? manifest
                : manifest.toBuilder()
                        .certificateAuthority(new CertificateAuthority(
                                CheckedTemplate.UNKNOWN,
                                authority.file(),
                                authority.certificateValidityPeriod(),
                                authority.caCertificateValidityPeriod()))
                        .build();
    }
}
