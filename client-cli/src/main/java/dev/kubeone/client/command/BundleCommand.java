package dev.kubeone.client.command;

import dev.kubeone.client.images.BundleCreation;
import dev.kubeone.client.output.Logging;
import dev.kubeone.client.text.Table;
import dev.kubeone.manifests.bundle.Blob;
import dev.kubeone.manifests.bundle.BundleFile;
import dev.kubeone.model.failure.FailureKind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates and inspects bundles. */
@Command(
        name = "bundle",
        description = "Create and inspect bundles for hosts without internet access.",
        footer = {"", "Example:", "  kubeone-client bundle create -m kubeone.yaml -o demo.bundle"})
final class BundleCommand extends GroupCommand {

    @Command(
            name = "create",
            description = {
                "Download everything that a manifest's cluster needs into one file.",
                "The bundle contains the images, packages and charts for packageSources.bundle, and the Temporal server for local mode. "
                        + "Verifies the signatures of package repositories and all digests. Uses the credentials stored by docker login. "
                        + "Contacts no host. Run the command again to resume it."
            },
            footer = {
                "",
                "Examples:",
                "  kubeone-client bundle create -m kubeone.yaml -o demo.bundle",
                "  kubeone-client bundle create -m kubeone.yaml --from 1.34.3"
            })
    int create(
            @Mixin ManifestOption manifest,
            @Option(
                            names = {"-o", "--output"},
                            defaultValue = "",
                            paramLabel = "FILE",
                            description = "File to write. Default: packageSources.bundle.file.")
                    String output,
            @Option(
                            names = "--from",
                            defaultValue = "",
                            paramLabel = "VERSION",
                            description =
                                    "Kubernetes version that the cluster runs. Adds it, and every release on the way to the manifest's.")
                    String from,
            @Option(names = "--no-temporal", description = "Leave out the Temporal server.") boolean noTemporal) {
        if (!root().debug()) {
            Logging.quiet();
        }
        var file = manifest.readWithoutHosts()
                .withCredentials(manifest.credentials(), console().caller());
        var wanted = file.manifest().packageSources().bundle();
        if (wanted == null
                || wanted.systems().isEmpty()
                || wanted.architectures().isEmpty()) {
            throw FailureKind.MANIFEST.error(
                    "create the bundle",
                    manifest.file(),
                    "packageSources.bundle names no system or no architecture",
                    "add, for example: packageSources: {bundle: {file: demo.bundle, systems: [debian-bookworm]}}");
        }
        var path = console().directory().resolve(output.isEmpty() ? wanted.file() : output);
        var digest = new BundleCreation(console(), file, wanted).create(path, from, !noTemporal);
        console()
                .out()
                .println("Created " + path + " (" + Blob.megabytes(path.toFile().length()) + ")."
                        + (digest.equals(wanted.digest())
                                ? " The manifest already pins it."
                                : " Set packageSources.bundle.digest in the manifest:"));
        console().out().println("  digest: " + digest);
        return 0;
    }

    record Listing(
            String digest,
            List<String> versions,
            List<String> systems,
            List<String> architectures,
            List<Entry> entries) {}

    /** @param platform the system and the architectures that it is for, as far as it depends on them */
    record Entry(String kind, String name, String platform, long bytes, String digest) {}

    @Command(
            name = "list",
            description = "Verify a bundle and list its contents.",
            footer = {"", "Example:", "  kubeone-client bundle list demo.bundle"})
    int list(
            @Parameters(paramLabel = "FILE", description = "Path to the bundle.") String file,
            @Mixin OutputOption output) {
        var bundle = BundleFile.open(console().directory().resolve(file)).verified();
        var contents = bundle.contents();
        var entries = Stream.concat(
                        contents.images().stream()
                                .map(image -> new Entry(
                                        "image",
                                        image.name(),
                                        String.join(", ", image.blobs().keySet()),
                                        Blob.total(image.all()),
                                        image.root().digest())),
                        contents.items().stream()
                                .map(item -> new Entry(
                                        item.kind().name(),
                                        item.name(),
                                        (item.system() + " " + item.architecture()).strip(),
                                        item.blob().size(),
                                        item.blob().digest())))
                .toList();
        var table = new Table("KIND", "NAME", "FOR", "SIZE");
        entries.forEach(
                entry -> table.row(entry.kind(), entry.name(), entry.platform(), Blob.megabytes(entry.bytes())));
        var lines = new ArrayList<>(List.of(
                "Digest:      " + bundle.digest(),
                "Kubernetes:  " + String.join(", ", contents.versions()),
                "Systems:     " + String.join(", ", contents.systems()) + " on "
                        + String.join(", ", contents.architectures()),
                ""));
        lines.addAll(table.lines());
        return output.answer(
                new Listing(
                        bundle.digest(), contents.versions(), contents.systems(), contents.architectures(), entries),
                lines);
    }
}
