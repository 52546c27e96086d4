package dev.kubeone.client.command;

import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.client.scaffold.InitOptions;
import dev.kubeone.client.scaffold.Scaffold;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.CloudProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "init",
        description = {
            "Create a manifest and optional Terraform files for a new cluster.",
            "On a terminal, prompts for missing values. Never overwrites files and does not contact a " + "server."
        },
        footer = {"", "Example:", "  kubeone-client init --provider hetzner --cluster-name demo --terraform demo"})
final class InitCommand extends Subcommand {
    private static final String CLUSTER = "demo";

    @Option(
            names = "--provider",
            paramLabel = "NAME",
            description = "Cloud provider: aws, azure, digitalocean, gce, hetzner, equinixmetal, openstack, vsphere, "
                    + "none, or any other provider that the manifest supports.")
    private Optional<String> provider;

    @Option(names = "--cluster-name", paramLabel = "NAME", description = "Cluster name. Default: demo.")
    private Optional<String> cluster;

    @Option(
            names = "--kubernetes-version",
            paramLabel = "VERSION",
            description = "Kubernetes version. Default: the newest that all components support.")
    private Optional<String> version;

    @Option(
            names = "--terraform",
            negatable = true,
            description = "Include the provider's Terraform example, which provisions the hosts.")
    private Optional<Boolean> terraform;

    @Option(names = "--path", paramLabel = "DIR", description = "Output directory, in place of the argument.")
    private Optional<String> path;

    @Option(
            names = {"-i", "--interactive"},
            description = "Prompt for missing values. Default: on a terminal; with kubeone, never.")
    private boolean interactive;

    @Parameters(
            index = "0",
            arity = "0..1",
            defaultValue = ".",
            paramLabel = "DIR",
            description = "Output directory. Default: the current directory.")
    private String pathOption;

    @Override
    public Integer call() {
        var kubeOne = isKubeOne();
        var prompts = interactive || (!kubeOne && console().inputIsTerminal());
        if (path.isPresent() && !pathOption.equals(".")) {
            throw invalid("specify the directory with either --path or DIR");
        }
        var name = provider.map(given -> given.replace("vmware-cloud-director", "vmwareCloudDirector"));
        var directory = console().directory().resolve(path.orElse(pathOption)).normalize();
        var options = prompts ? prompted(name) : fromFlags(name, kubeOne);
        var problems = Scaffold.problems(options);
        if (!problems.isEmpty()) {
            throw refused(String.join("; ", problems), "correct the input and try again; no files were written");
        }
        var files = Scaffold.files(options);
        Scaffold.write(directory, files);
        files.keySet().forEach(file -> console().out().println("wrote " + directory.resolve(file)));
        next(options, directory).forEach(console().out()::println);
        return 0;
    }

    /** KubeOne includes the Terraform example by default, and ignores the flag for the provider none. */
    private InitOptions fromFlags(Optional<String> given, boolean kubeOne) {
        if (given.isEmpty() && !kubeOne) {
            throw refused(
                    "--provider is required when standard input is not a terminal",
                    "specify one of " + String.join(", ", CloudProvider.NAMES));
        }
        var name = given.orElse("none");
        var example = kubeOne
                ? !name.equals("none") && terraform.orElse(Scaffold.offersTerraform(name))
                : terraform.orElse(false);
        return new InitOptions(
                name, cluster.orElse(CLUSTER), plain(version.orElseGet(InitCommand::defaultVersion)), example);
    }

    private InitOptions prompted(Optional<String> given) {
        var name = given.orElseGet(() ->
                prompt("Provider (" + String.join(", ", CloudProvider.NAMES) + ")", "none", InitCommand::provider));
        return new InitOptions(
                name,
                cluster.orElseGet(() -> prompt("Cluster name", CLUSTER, text -> with(text, defaultVersion()))),
                plain(version.orElseGet(
                        () -> prompt("Kubernetes version", defaultVersion(), text -> with(CLUSTER, plain(text))))),
                terraform.orElseGet(() -> Scaffold.offersTerraform(name)
                        && prompt("Provision the hosts with Terraform (yes, no)", "no", InitCommand::yesOrNo)
                                .equals("yes")));
    }

    private static List<String> provider(String name) {
        return Scaffold.problems(new InitOptions(name, CLUSTER, defaultVersion(), false));
    }

    private static List<String> with(String cluster, String version) {
        return Scaffold.problems(new InitOptions("none", cluster, version, false));
    }

    private static List<String> yesOrNo(String answer) {
        return List.of("yes", "no").contains(answer) ? List.of() : List.of("enter yes or no");
    }

    /** Prompts until the input is valid. At the end of input, the default is used. */
    private String prompt(String question, String byDefault, Function<String, List<String>> problems) {
        for (var given = answer(question, byDefault); ; given = answer(question, byDefault)) {
            var wrong = problems.apply(given.orElse(byDefault));
            if (wrong.isEmpty() || given.isEmpty()) {
                return given.orElse(byDefault);
            }
            notice(String.join("; ", wrong));
        }
    }

    /** Returns the entered text, the default for an empty line, or empty at the end of input. */
    private Optional<String> answer(String question, String byDefault) {
        console().err().print(question + " [" + byDefault + "]: ");
        console().err().flush();
        try {
            var line = console().in().readLine();
            return Optional.ofNullable(line).map(text -> text.isBlank() ? byDefault : text.strip());
        } catch (IOException cause) {
            throw new UncheckedIOException("could not read standard input", cause);
        }
    }

    private static List<String> next(InitOptions options, Path directory) {
        var place = "  cd " + directory;
        return options.terraform()
                ? List.of(
                        "",
                        "Next:",
                        place,
                        "  set the variables from variables.tf in terraform.tfvars; README.md lists the required credentials",
                        "  terraform init && terraform apply",
                        "  kubeone-client plan -t .")
                : List.of(
                        "",
                        "Next:",
                        place,
                        "  enter the addresses of your hosts in kubeone.yaml",
                        "  kubeone-client validate && kubeone-client plan");
    }

    private static String defaultVersion() {
        return KubernetesReleases.bundled().defaultVersion();
    }

    private static String plain(String version) {
        return version.startsWith("v") ? version.substring(1) : version;
    }

    private static OperatorException refused(String why, String next) {
        return FailureKind.USAGE.error("initialize the cluster directory", "", why, next);
    }
}
