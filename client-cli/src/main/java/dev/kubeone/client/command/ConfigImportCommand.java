package dev.kubeone.client.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kubeone.client.run.ImportRequests;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.terraform.TerraformSource;
import dev.kubeone.manifests.loading.CredentialCheck;
import dev.kubeone.manifests.loading.ImportedManifest;
import dev.kubeone.manifests.loading.ManifestRefusedException;
import dev.kubeone.manifests.loading.ManifestSource;
import dev.kubeone.manifests.reading.ManifestProblem;
import dev.kubeone.model.failure.FailureKind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "import",
        description = {
            "Print the manifest of a running cluster, and save the files that it references.",
            "Reads the cluster through one control plane and changes nothing. With -m, adds what that manifest lacks and "
                    + "keeps its values. Lists on standard error what a manifest cannot express."
        },
        footer = {
            "",
            "Examples:",
            "  kubeone-client config import --host 192.0.2.11 --ssh-user ubuntu > kubeone.yaml",
            "  kubeone-client config import -m kubeone.yaml > completed.yaml"
        })
final class ConfigImportCommand extends Subcommand {
    @Mixin
    private HostKeysOption hostKeys;

    @Option(
            names = {"-m", "--manifest"},
            paramLabel = "FILE",
            description = "Manifest to complete. It is not changed.")
    private String file = "";

    @Option(
            names = {"-t", "--tfjson", "--terraform"},
            paramLabel = "SOURCE",
            description = "Terraform or OpenTofu output with the hosts of that manifest.")
    private String terraform = "";

    @Option(
            names = {"-c", "--credentials"},
            paramLabel = "FILE",
            description = "Credentials file, if the manifest needs its entries.")
    private String credentials = "";

    @Option(
            names = "--host",
            paramLabel = "ADDRESS",
            description = "SSH address of a control plane. Required unless the manifest has hosts.")
    private String host = "";

    @Option(names = "--ssh-user", paramLabel = "NAME", description = "SSH user on all hosts. Default: root.")
    private String user = "";

    @Option(names = "--ssh-key", paramLabel = "FILE", description = "SSH private key. Default: the SSH agent.")
    private String key = "";

    @Option(names = "--ssh-port", paramLabel = "PORT", description = "SSH port on all hosts. Default: 22.")
    private String port = "";

    @Option(names = "--bastion", paramLabel = "ADDRESS", description = "Jump host for SSH.")
    private String bastion = "";

    @Option(
            names = "--bastion-user",
            paramLabel = "NAME",
            description = "SSH user on the jump host. Default: that of the hosts.")
    private String bastionUser = "";

    @Option(names = "--bastion-port", paramLabel = "PORT", description = "SSH port of the jump host. Default: 22.")
    private String bastionPort = "";

    @Option(
            names = "--bastion-key",
            paramLabel = "FILE",
            description = "SSH private key for the jump host. Default: that of the hosts.")
    private String bastionKey = "";

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "Name of the cluster in a new manifest. Default: kubeadm's clusterName.")
    private String name = "";

    @Option(
            names = "--files",
            defaultValue = "files",
            paramLabel = "DIR",
            description =
                    "Directory for the files, relative to the manifest or the working directory. Default: ${DEFAULT-VALUE}.")
    private String files;

    @Override
    public Integer call() {
        var source = ManifestSource.of(
                        file.isEmpty() ? "kubeone.yaml" : file, console().directory())
                .over(TerraformSource.read(terraform, console()))
                .with(CredentialCheck.read(credentials, console().directory()));
        var manifest = file.isEmpty() ? ImportedManifest.fresh(name) : ImportedManifest.of(source);
        var flags = Stream.of(
                        new Flag("--host", "publicAddress", host),
                        new Flag("--ssh-user", "sshUsername", user),
                        new Flag("--ssh-key", "sshPrivateKeyFile", key),
                        new Flag("--ssh-port", "sshPort", port),
                        new Flag("--bastion", "bastion", bastion),
                        new Flag("--bastion-user", "bastionUser", bastionUser),
                        new Flag("--bastion-port", "bastionPort", bastionPort),
                        new Flag("--bastion-key", "bastionPrivateKeyFile", bastionKey))
                .filter(flag -> !flag.value().isEmpty())
                .toList();
        var access = new LinkedHashMap<String, String>();
        flags.forEach(flag -> access.put(flag.field(), flag.value()));
        manifest.reachAt(access, !terraform.isEmpty());
        if (manifest.seeded()) {
            source.read(manifest.readable()).problems().forEach(problem -> refuseIfOfFlag(problem, flags));
        }
        var loaded = source.load(manifest.readable());
        try (var server = connect(Purpose.WORK)) {
            var sent = root().sealed(loaded, "", server).manifest();
            hostKeys.confirm(sent, server);
            new ImportRequests(console(), server).complete(source, manifest, sent, files);
        }
        var text = manifest.text();
        console().out().print(text);
        console().out().flush();
        manifest.notes().forEach(note -> warn(note.replaceAll("\\p{Cc}", "?")));
        var reading = source.read(text.getBytes(UTF_8));
        if (!reading.good()) {
            throw new ManifestRefusedException("the imported manifest", reading.problems(), reading.warnings());
        }
        return 0;
    }

    /** The text that has the problem is not in any file. */
    private void refuseIfOfFlag(ManifestProblem problem, List<Flag> flags) {
        flags.stream()
                .filter(flag -> problem.path().equals("controlPlane.hosts[0]." + flag.field()))
                .map(Flag::name)
                .findFirst()
                .or(() -> Optional.of("--name")
                        .filter(any -> file.isEmpty() && problem.path().equals("name")))
                .ifPresent(flag -> {
                    throw FailureKind.MANIFEST.error(
                            "import the cluster",
                            flag,
                            problem.message(),
                            "for the flags and their values, run kubeone-client config import --help");
                });
    }

    /** @param field of the host in the manifest */
    private record Flag(String name, String field, String value) {}
}
