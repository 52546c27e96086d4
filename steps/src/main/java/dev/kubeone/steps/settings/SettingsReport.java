package dev.kubeone.steps.settings;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kubeone.steps.kubeadm.ComponentFlags;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The files that a script has printed as lines of a name and base64 content. They may contain secrets. */
public final class SettingsReport {
    private final Map<String, String> files = new TreeMap<>();

    public SettingsReport(List<String> lines) {
        lines.stream()
                .map(line -> line.split(" ", 2))
                .filter(words -> words.length == 2)
                .forEach(words ->
                        files.put(words[0], new String(Base64.getDecoder().decode(words[1].strip()), UTF_8)));
    }

    /** Returns a copy with more files. */
    public SettingsReport with(Map<String, String> more) {
        var copy = new SettingsReport(List.of());
        copy.files.putAll(files);
        copy.files.putAll(more);
        return copy;
    }

    public boolean has(String name) {
        return files.containsKey(name);
    }

    /** Returns "" if there is no such file. */
    public String text(String name) {
        return files.getOrDefault(name, "");
    }

    /** Returns the rest of each name with this prefix. */
    public List<String> names(String prefix) {
        return files.keySet().stream()
                .filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(prefix.length()))
                .toList();
    }

    /**
     * Returns the settings in the files that {@code settings_files} names.
     *
     * @param prefix of their names in this report
     * @throws IllegalArgumentException if one is not valid YAML
     */
    public List<Setting> settings(String prefix) {
        return Stream.of(
                        ComponentFlags.PARTS.stream()
                                .flatMap(part -> StaticPodSettings.of(part, text(prefix + part)).stream()),
                        KubeletFileSettings.of(text(prefix + "kubelet")).stream(),
                        KubeletFileSettings.ofFlags(text(prefix + "kubelet-flags")).stream(),
                        text(prefix + "containerd")
                                .lines()
                                .filter(name -> !name.isEmpty())
                                .map(name -> new Setting(Setting.CONTAINERD, Setting.CONFIG, name, "")))
                .flatMap(settings -> settings)
                .toList();
    }
}
