package dev.kubeone.client.command;

import dev.kubeone.client.server.Server;
import dev.kubeone.client.terraform.TerraformSource;
import dev.kubeone.manifests.credentials.CredentialsFile;
import dev.kubeone.manifests.fields.FleetFields;
import dev.kubeone.manifests.loading.CredentialCheck;
import dev.kubeone.manifests.loading.ManifestFile;
import dev.kubeone.manifests.loading.ManifestSource;
import dev.kubeone.manifests.terraform.TerraformFile;
import dev.kubeone.model.manifest.PackageSources;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Flags that select the manifest, Terraform output, credentials and worker key. */
final class ManifestOption extends CommandPart {
    @Option(
            names = {"-m", "--manifest"},
            defaultValue = "kubeone.yaml",
            paramLabel = "FILE",
            description = "Path to the manifest. Default: ${DEFAULT-VALUE}.")
    private String file;

    @Option(
            names = {"-t", "--tfjson", "--terraform"},
            paramLabel = "SOURCE",
            description = "Terraform or OpenTofu output: a file (output -json or a state file), - for standard input, "
                    + "or a working directory.")
    private String terraform = "";

    @Option(
            names = {"-c", "--credentials"},
            paramLabel = "FILE",
            description = "Provider credentials file with one NAME: value entry per line. Default: environment "
                    + "variables.")
    private String credentials = "";

    @Option(
            names = "--worker-key",
            paramLabel = "FILE",
            description = "Worker public key used to seal secrets in the manifest. Default: KUBEONE_WORKER_KEY, or the "
                    + "key returned by the worker.")
    private String workerKey = "";

    private PackageSources.@Nullable Bundle bundle;

    /** The same as these flags would select. */
    static ManifestOption of(FleetFields.Member member, RootCommand root) {
        var option = new ManifestOption();
        option.join(root);
        option.file = member.manifest();
        option.terraform = member.terraform();
        option.credentials = member.credentials();
        option.workerKey = member.workerKey();
        return option;
    }

    String file() {
        return file;
    }

    /** Returns the unparsed Terraform output, or none if the flag is not set. */
    TerraformFile terraform() {
        return TerraformSource.read(terraform, console());
    }

    /** Returns the entries of the credentials file, or an empty map if the flag is not set. */
    Map<String, String> credentials() {
        var values = CredentialCheck.read(credentials, console().directory());
        CredentialsFile.unused(values.keySet()).forEach(warning -> warn(credentials + ": " + warning));
        return values;
    }

    /** Reads the manifest, merges the Terraform output and validates the result. */
    ManifestFile read() {
        return remembered(source().load());
    }

    private ManifestFile remembered(ManifestFile loaded) {
        bundle = loaded.manifest().packageSources().bundle();
        return loaded;
    }

    /** Returns the bundle of the manifest, once that has been read. */
    Optional<PackageSources.Bundle> bundle() {
        return Optional.ofNullable(bundle);
    }

    ManifestSource source() {
        var values = credentials();
        return ManifestSource.of(file, console().directory()).over(terraform()).with(values);
    }

    /** Reads the manifest for a run, which also requires the provider credentials. */
    ManifestFile load() {
        return remembered(source().loadForRun(console().caller()));
    }

    /** Seals the manifest's inline secrets for the worker so that it can be sent to the server. */
    ManifestFile sealed(ManifestFile loaded, Server server) {
        return root().sealed(loaded, workerKey, server);
    }

    /** Reads the manifest for its images, which are needed before Terraform has provided the name and the hosts. Not for a run. */
    ManifestFile readWithoutHosts() {
        var outputs = terraform();
        return ManifestSource.of(file, console().directory())
                .over(outputs.given() ? outputs : TerraformFile.PLACEHOLDER)
                .with(credentials())
                .load();
    }

    /** Prints the manifest's warnings. */
    ManifestFile warned(ManifestFile loaded) {
        loaded.warnings().forEach(this::warn);
        return loaded;
    }

    /** Whether -m or -t is on the command line. */
    boolean given() {
        return Stream.of("-m", "-t").anyMatch(command().getParseResult()::hasMatchedOption);
    }
}
