package dev.kubeone.steps.imports;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.manifests.schema.Trees;
import dev.kubeone.manifests.schema.YamlTree;
import dev.kubeone.model.imports.ImportRequest;
import dev.kubeone.model.manifest.CustomFile;
import dev.kubeone.model.manifest.OwnedSettings;
import dev.kubeone.model.secret.SecretHeuristics;
import dev.kubeone.steps.apiserver.Encryption;
import dev.kubeone.steps.kubeadm.ComponentArguments;
import dev.kubeone.steps.kubeadm.ComponentFlags;
import dev.kubeone.steps.render.Yaml;
import dev.kubeone.steps.settings.Setting;
import dev.kubeone.steps.settings.SettingsReport;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Imports the files in volumes that a flag or variable names, directly or through another such file. */
record ImportedFiles(ImportRequest request, Function<Collection<String>, SettingsReport> reader, Additions additions) {
    private static final Pattern PATH = Pattern.compile("/[\\w.@+/-]+");
    private static final int DEEPEST = 4;

    /** Configuration that has no credentials. Any other file is treated as a secret. */
    private static final Pattern PUBLIC_KINDS = Pattern.compile(
            "Policy|(KubeScheduler|Admission|Authentication|Authorization|Tracing|EgressSelector|)Configuration");

    /** kubeadm mounts these directories at their own paths. */
    private static final List<JsonNode> OF_KUBEADM = Stream.of(
                    "/etc/kubernetes/pki",
                    "/etc/ssl/certs",
                    "/etc/pki",
                    "/etc/ca-certificates",
                    "/usr/share/ca-certificates",
                    "/usr/local/share/ca-certificates")
            .map(path -> Yaml.tree(Map.of("hostPath", path, "mountPath", path)))
            .toList();

    /** The operating system generates these. */
    private static final Pattern SYSTEM_BUNDLE =
            Pattern.compile("/etc/(ssl|pki)/.*/(ca-certificates\\.crt|(tls-)?ca-bundle\\.(crt|pem))");

    void add(List<Setting> imported) {
        var done = new TreeSet<String>();
        request.manifest().files().forEach(file -> done.add(file.path()));
        for (var component : ComponentFlags.PARTS) {
            var own = imported.stream()
                    .filter(setting -> setting.component().equals(component))
                    .toList();
            var volumes = Stream.concat(
                            own.stream()
                                    .filter(setting -> setting.kind().equals(Setting.MOUNT))
                                    .map(setting -> Yaml.read(setting.value())),
                            ComponentArguments.settings(request.manifest(), component).extraVolumes().stream()
                                    .map(Yaml::tree))
                    .toList();
            // The API server writes its log, and an adoption copies the encryption configuration.
            var texts = own.stream()
                    .filter(setting -> !setting.name().matches(".*log-(path|file|outputs)|" + Encryption.FLAG))
                    .flatMap(setting ->
                            setting.kind().equals(Setting.MOUNT) ? readOnlyFile(setting) : Stream.of(setting.value()))
                    .toList();
            for (int depth = 0; depth < DEEPEST && !texts.isEmpty(); depth++) {
                texts = read(texts.stream()
                        .flatMap(text -> hostPaths(text, volumes))
                        .filter(done::add)
                        .toList());
            }
        }
    }

    private static Stream<String> readOnlyFile(Setting mount) {
        var volume = Yaml.read(mount.value());
        return Stream.of(mount.name())
                .filter(any -> volume.path("readOnly").asBoolean()
                        || volume.path("pathType").asText().equals("Socket"));
    }

    private static Stream<String> hostPaths(String text, List<JsonNode> volumes) {
        return PATH.matcher(text)
                .results()
                .map(path -> path.group().replaceFirst("^/+", "/"))
                .filter(path -> !path.contains("/.."))
                .flatMap(path -> Stream.concat(volumes.stream(), OF_KUBEADM.stream())
                        .filter(volume -> (path + "/").startsWith(mountPath(volume) + "/"))
                        .max(Comparator.comparingInt(volume -> mountPath(volume).length()))
                        .map(volume -> volume.path("hostPath").asText().replaceFirst("/$", "")
                                + path.substring(mountPath(volume).length()))
                        .stream())
                .filter(path -> !OwnedSettings.file(path)
                        && !SYSTEM_BUNDLE.matcher(path).matches());
    }

    private static String mountPath(JsonNode volume) {
        return volume.path("mountPath").asText().replaceFirst("/$", "");
    }

    /** Returns the contents of the files that it has added. */
    private List<String> read(List<String> paths) {
        if (paths.isEmpty()) {
            return List.of();
        }
        var report = reader.apply(paths);
        report.names("other")
                .forEach(path -> additions.note(path + " is not imported, because it is a "
                        + report.text("other" + path).strip().replace("regular file", "large file")
                        + "; provide it on each new control plane"));
        return report.names("file").stream()
                .filter(path -> add(
                        path,
                        report.text("file" + path),
                        report.text("mode" + path).strip()))
                .map(path -> report.text("file" + path))
                .toList();
    }

    private boolean add(String path, String content, String mode) {
        if (content.isBlank() || content.indexOf(0) >= 0 || content.indexOf(0xFFFD) >= 0) {
            additions.note(
                    path + " is not imported, because it is empty or not text; provide it on each new control plane");
            return false;
        }
        var local = request.directory() + path;
        var secret = !isPublic(content) || SecretHeuristics.inText(content);
        additions.file(local, content);
        additions.append(
                "files",
                Yaml.fields()
                        .put("path", path)
                        .put(secret ? "secret" : "source", secret ? "beside:" + local : local)
                        .put("mode", "0" + mode)
                        .put("hosts", List.of(CustomFile.CONTROL_PLANE))
                        .map());
        return true;
    }

    private static boolean isPublic(String content) {
        if (content.startsWith("-----BEGIN CERTIFICATE") || content.startsWith("-----BEGIN PUBLIC KEY")) {
            return true;
        }
        return YamlTree.parse(content, new Diagnostics())
                .flatMap(root -> Trees.get(root, "kind"))
                .map(Trees::textOf)
                .filter(PUBLIC_KINDS.asMatchPredicate())
                .isPresent();
    }
}
