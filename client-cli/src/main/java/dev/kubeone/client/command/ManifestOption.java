package dev.kubeone.client.command;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.manifest.CredentialCheck;
import dev.kubeone.client.manifest.ManifestFile;
import dev.kubeone.client.manifest.ManifestSource;
import dev.kubeone.client.run.WorkerKeys;
import dev.kubeone.client.server.Server;
import dev.kubeone.client.terraform.TerraformSource;
import dev.kubeone.manifests.credentials.CredentialsFile;
import dev.kubeone.manifests.fields.FleetFields;
import dev.kubeone.manifests.terraform.TerraformFile;
import java.util.Map;
import picocli.CommandLine.Option;

/** Flags that select the manifest, Terraform output, credentials and worker key. */
final class ManifestOption {
    @Option(
            names = {"-m", "--manifest"},
            defaultValue = "kubeone.yaml",
            paramLabel = "FILE",
            description = "Path to the manifest. Default: ${DEFAULT-VALUE}.")
    private String file;

    @Option(
            names = {"-t", "--tfjson", "--terraform"},
            defaultValue = "",
            paramLabel = "SOURCE",
            description = "Terraform or OpenTofu output: a file (output -json or a state file), - for standard input, "
                    + "or a working directory.")
    private String terraform;

    @Option(
            names = {"-c", "--credentials"},
            defaultValue = "",
            paramLabel = "FILE",
            description = "Provider credentials file with one NAME: value entry per line. Default: environment "
                    + "variables.")
    private String credentials;

    @Option(
            names = "--worker-key",
            defaultValue = "",
            paramLabel = "FILE",
            description = "Worker public key used to seal secrets in the manifest. Default: KUBEONE_WORKER_KEY, or the "
                    + "key returned by the worker.")
    private String workerKey;

    /** The same as these flags would select. */
    static ManifestOption of(FleetFields.Member member) {
        var option = new ManifestOption();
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
    TerraformFile terraform(ConsoleContext around) {
        return TerraformSource.read(terraform, around);
    }

    /** Returns the entries of the credentials file, or an empty map if the flag is not set. */
    Map<String, String> credentials(ConsoleContext around) {
        var values = CredentialCheck.read(credentials, around.directory());
        CredentialsFile.unused(values.keySet())
                .forEach(warning -> around.err().println("warning: " + credentials + ": " + warning));
        return values;
    }

    /** Reads the manifest, merges the Terraform output and validates the result. */
    ManifestFile read(ConsoleContext around) {
        return read(around, credentials(around));
    }

    private ManifestFile read(ConsoleContext around, Map<String, String> values) {
        return ManifestSource.of(file, around.directory())
                .over(terraform(around))
                .with(values)
                .load();
    }

    /** Reads the manifest for a run, which also requires the provider credentials. */
    ManifestFile load(ConsoleContext around) {
        var values = credentials(around);
        var loaded = read(around, values);
        CredentialCheck.require(loaded.manifest().cloudProvider(), values, around);
        CredentialCheck.requireForMachines(loaded.manifest(), values, around);
        return loaded.withCredentials(values, around);
    }

    /** Seals the manifest's inline secrets for the worker so that it can be sent to the server. */
    ManifestFile sealed(ManifestFile loaded, Server server, ConsoleContext around) {
        return sealed(loaded, workerKey, server, around);
    }

    /** @param workerKey the file with the worker's public key, or "" */
    static ManifestFile sealed(ManifestFile loaded, String workerKey, Server server, ConsoleContext around) {
        var named = workerKey.isEmpty() ? around.environment("KUBEONE_WORKER_KEY") : workerKey;
        return loaded.sealed(
                server.local() ? around.environment() : Map.of(),
                () -> named.isEmpty()
                        ? WorkerKeys.ask(server.at(loaded.manifest().site()))
                        : WorkerKeys.read(around.directory().resolve(named)));
    }
}
