package dev.kubeone.catalog.os;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Parses a family.yaml and collects all errors. */
final class FamilyFile {
    private static final List<String> PROXY_PLACEHOLDERS = List.of("HTTP_PROXY", "HTTPS_PROXY");

    private final List<String> problems = new ArrayList<>();
    private final boolean packages;
    private final OsFamily family;

    /**
     * @param yaml the file content, or "" if the file does not exist, in which case every field is reported as missing
     */
    FamilyFile(String name, String yaml) {
        var root = new Section("", tree(yaml), problems);
        var systems = systems(root.section("systems"));
        var method = root.word("method", OsFamily.Method.class);
        this.packages = root.has("packages") || method != OsFamily.Method.binaries;
        this.family = new OsFamily(
                name,
                systems,
                root.has("tested") ? root.texts("tested") : List.of(),
                method,
                root.path("binDir"),
                packages ? Optional.of(manager(root.section("packages"))) : Optional.empty(),
                certificates(root.section("certificates")),
                root.texts("unitsOff"),
                root.has("kubeOne") ? kubeOne(root.section("kubeOne")) : KubeOneSetup.NONE);
        root.close();
    }

    /** Returns the family, which is valid only if there are no problems. */
    OsFamily family() {
        return family;
    }

    List<String> problems() {
        return List.copyOf(problems);
    }

    /** Whether the family installs packages, based on the fields that are present. */
    boolean hasPackages() {
        return packages;
    }

    private JsonNode tree(String yaml) {
        try {
            return new YAMLMapper().readTree(yaml);
        } catch (JsonProcessingException e) {
            problems.add("valid YAML: " + e.getOriginalMessage());
            return MissingNode.getInstance();
        }
    }

    private static List<OsName> systems(Section section) {
        return section.names().stream()
                .map(name -> new OsName(name, ids(section, name)))
                .toList();
    }

    /** Validates the IDs, because they are inserted into scripts without quoting. */
    private static List<String> ids(Section section, String name) {
        var ids = section.someTexts(name);
        if (!ids.stream().allMatch(id -> id.matches("[a-z0-9._-]+"))) {
            section.wrong(name, "an /etc/os-release ID may contain only a-z, 0-9, \".\", \"_\" and \"-\"");
        }
        return ids;
    }

    private static PackageManager manager(Section section) {
        var manager = new PackageManager(
                section.text("manager"),
                section.text("format"),
                section.flag("holdsContainerd"),
                programs(section.section("programs")),
                section.has("plugins") ? section.texts("plugins") : List.of(),
                repositories(section.section("repositories")),
                section.has("proxy")
                        ? Optional.of(template(section.section("proxy"), PROXY_PLACEHOLDERS))
                        : Optional.empty());
        section.close();
        return manager;
    }

    private static Map<String, String> programs(Section section) {
        return section.names().stream().collect(Collectors.toMap(name -> name, section::text));
    }

    private static RepositoryFiles repositories(Section section) {
        var files = new RepositoryFiles(
                template(section.section("kubernetes"), RepositoryFiles.PLACEHOLDERS),
                template(section.section("containerd"), RepositoryFiles.PLACEHOLDERS));
        section.close();
        return files;
    }

    private static FileTemplate template(Section section, List<String> placeholders) {
        var template = new FileTemplate(section.path("file"), section.text("content"));
        template.placeholders()
                .filter(name -> !placeholders.contains(name))
                .forEach(name -> section.wrong(
                        "content", "unknown placeholder @" + name + "@; valid placeholders are " + placeholders));
        section.close();
        return template;
    }

    private static KubeOneSetup kubeOne(Section section) {
        var setup = new KubeOneSetup(
                section.texts("kubernetesSource"),
                section.texts("containerdSource"),
                section.texts("files"),
                section.texts("nftables"));
        section.close();
        return setup;
    }

    private static CertificateStore certificates(Section section) {
        var store = new CertificateStore(section.path("folder"), section.text("suffix"), section.someTexts("update"));
        section.close();
        return store;
    }
}
