package dev.kubeone.manifests.reading;

import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.manifests.credentials.CredentialsMerge;
import dev.kubeone.manifests.fields.ClusterDefaults;
import dev.kubeone.manifests.fields.ClusterFields;
import dev.kubeone.manifests.files.FilesCheck;
import dev.kubeone.manifests.migration.ManifestVersion;
import dev.kubeone.manifests.migration.Migrated;
import dev.kubeone.manifests.migration.Migration;
import dev.kubeone.manifests.migration.MigrationRefusedException;
import dev.kubeone.manifests.rules.Rules;
import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.manifests.schema.YamlPath;
import dev.kubeone.manifests.schema.YamlTree;
import dev.kubeone.manifests.terraform.TerraformFile;
import dev.kubeone.manifests.terraform.TerraformMerge;
import dev.kubeone.model.beside.FileRefusedException;
import dev.kubeone.model.beside.FileText;
import dev.kubeone.model.beside.RelativeFiles;
import dev.kubeone.model.manifest.CloudProvider;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.yaml.snakeyaml.nodes.Node;

/**
 * Parses a manifest, validates all fields and rules, applies defaults, and reports all problems together. Never throws
 * on invalid input, and uses bounded time and memory.
 */
public final class ManifestReader {
    /** A placeholder for an inline secret that is not sealed yet. It passes validation but cannot be resolved. */
    public static final String UNSEALED = "sealed:unsealed";

    private final Optional<String> text;
    private final String name;
    private final Overlay overlay;
    private final RelativeFiles files;

    private ManifestReader(Optional<String> text, String name, Overlay overlay, RelativeFiles files) {
        this.text = text;
        this.name = name;
        this.overlay = overlay;
        this.files = files;
    }

    /** Creates a reader for a text named {@code kubeone.yaml}, with no overlay and no access to referenced files. */
    public static ManifestReader of(String text) {
        return of(Optional.of(text));
    }

    /** Like {@link #of(String)}, for bytes in an encoding of {@link FileText}. */
    public static ManifestReader of(byte[] content) {
        try {
            return of(FileText.of(content));
        } catch (FileRefusedException otherEncoding) {
            return of(Optional.empty());
        }
    }

    private static ManifestReader of(Optional<String> text) {
        return new ManifestReader(text, "kubeone.yaml", Overlay.NONE, RelativeFiles.NOBODY_LOOKS);
    }

    /** Sets the file name used in messages. */
    public ManifestReader named(String file) {
        return new ManifestReader(text, file, overlay, files);
    }

    /** Merges the Terraform output into the manifest. */
    public ManifestReader over(TerraformFile terraform) {
        return new ManifestReader(text, name, new Overlay(terraform, overlay.credentials(), overlay.node()), files);
    }

    /** Uses the entries of a credentials file, keyed by name. */
    public ManifestReader with(Map<String, String> credentials) {
        return new ManifestReader(text, name, new Overlay(overlay.terraform(), credentials, overlay.node()), files);
    }

    /** Replaces the manifest's name, hosts and provider with those of a single-node cluster. */
    public ManifestReader on(SingleNode node) {
        return new ManifestReader(
                text, name, new Overlay(overlay.terraform(), overlay.credentials(), Optional.of(node)), files);
    }

    /** Provides access to the files that the manifest references. */
    public ManifestReader beside(RelativeFiles beside) {
        return new ManifestReader(text, name, overlay, beside);
    }

    public ReadResult read() {
        return read((cluster, diagnostics) -> {});
    }

    /** @param further a check that runs if the manifest has no other problems */
    public ReadResult read(BiConsumer<KubeOneCluster, Diagnostics> further) {
        return text.map(manifest -> read(manifest, further))
                .orElseGet(() -> ReadResult.refused(
                        new ManifestProblem(name, 1, 1, "", "the file is not valid UTF-8", "Save it as UTF-8")));
    }

    private ReadResult read(String manifest, BiConsumer<KubeOneCluster, Diagnostics> further) {
        SecretLeaves secrets = new SecretLeaves();
        Diagnostics diagnostics = new Diagnostics(secrets::kept).with(files);
        Optional<Node> root = YamlTree.parse(manifest, diagnostics);
        return root.filter(Header::isOld).isPresent()
                ? migrated(manifest, further)
                : reading(root, diagnostics, secrets, further);
    }

    private ReadResult migrated(String manifest, BiConsumer<KubeOneCluster, Diagnostics> further) {
        try {
            Migrated migrated = Migration.migrate(manifest, ManifestVersion.CURRENT);
            SecretLeaves secrets = new SecretLeaves();
            Diagnostics diagnostics = new Diagnostics(secrets::kept, migrated.text()::original).with(files);
            Optional<Node> root = YamlTree.parse(migrated.text().text(), diagnostics);
            return OldManifest.withMigrationNotes(reading(root, diagnostics, secrets, further), migrated, name);
        } catch (MigrationRefusedException refused) {
            return OldManifest.refused(refused, name);
        }
    }

    private static KubeOneCluster manifest(Node root, boolean newer, Diagnostics diagnostics) {
        if (newer) {
            Beta3.checkEndpoint(root, diagnostics);
        }
        diagnostics.seen(YamlPath.ROOT, root);
        KubeOneCluster read = ClusterFields.SHAPE.read(root, YamlPath.ROOT, diagnostics);
        diagnostics.reportExposedSecrets();
        KubeOneCluster filled = ClusterDefaults.filled(read, KubernetesReleases.bundled());
        Rules.all().stream().takeWhile(any -> !diagnostics.full()).forEach(rule -> rule.check(filled, diagnostics));
        new FilesCheck(diagnostics.files(), diagnostics).check(filled);
        return filled;
    }

    /** Reads the current version, or a newer one to the extent that it is equivalent. */
    private ReadResult reading(
            Optional<Node> root,
            Diagnostics diagnostics,
            SecretLeaves secrets,
            BiConsumer<KubeOneCluster, Diagnostics> further) {
        boolean newer = root.filter(Beta3::is).isPresent();
        Optional<KubeOneCluster> cluster = root.map(node -> Beta3.asBeta2(node, diagnostics))
                .filter(node -> Header.isManifest(node, diagnostics))
                .map(node -> overlay.over(node, diagnostics))
                .map(node -> manifest(node, newer, diagnostics));
        cluster.filter(any -> diagnostics.problems().isEmpty()).ifPresent(valid -> further.accept(valid, diagnostics));
        SourceLocations places = new SourceLocations(name, overlay.terraform().name());
        List<ManifestProblem> problems = diagnostics.problems().stream()
                .filter(places.first())
                .map(places::problem)
                .map(problem -> overlay.terraform().name().isEmpty() ? TerraformHints.advised(problem) : problem)
                .toList();
        List<String> warnings = diagnostics.warnings().stream()
                .filter(places.first())
                .map(places::warning)
                .toList();
        return new ReadResult(problems.isEmpty() ? cluster.orElseThrow() : null, problems, warnings, secrets);
    }

    /** Values merged into a manifest before validation: first the Terraform output, then the single node, then the credentials file. */
    record Overlay(TerraformFile terraform, Map<String, String> credentials, Optional<SingleNode> node) {
        static final Overlay NONE = new Overlay(TerraformFile.NONE, Map.of());

        Overlay {
            credentials = Map.copyOf(credentials);
        }

        Overlay(TerraformFile terraform, Map<String, String> credentials) {
            this(terraform, credentials, Optional.empty());
        }

        Node over(Node manifest, Diagnostics diagnostics) {
            Node merged = TerraformMerge.merged(manifest, terraform, CloudProvider.NAMES, diagnostics);
            return CredentialsMerge.merged(
                    node.map(only -> only.over(merged)).orElse(merged), credentials, diagnostics);
        }
    }
}
