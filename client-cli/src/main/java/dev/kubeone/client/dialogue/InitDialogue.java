package dev.kubeone.client.dialogue;

import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.client.console.ConsoleContext;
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

/** Creates the directory for a new cluster. It can prompt for the values that were not given as flags. */
public final class InitDialogue {
    private static final String CLUSTER = "demo";

    private final ConsoleContext around;
    private final boolean prompts;

    public InitDialogue(ConsoleContext around, boolean prompts) {
        this.prompts = prompts;
        this.around = around;
    }

    /** The values given on the command line. */
    public record Flags(
            Optional<String> provider,
            Optional<String> cluster,
            Optional<String> version,
            Optional<Boolean> terraform) {}

    public int run(Flags flags, Path folder) {
        var options = prompts ? prompted(flags) : fromFlags(flags);
        var problems = Scaffold.problems(options);
        if (!problems.isEmpty()) {
            throw refused(String.join("; ", problems), "correct the input and try again; no files were written");
        }
        var files = Scaffold.files(options);
        Scaffold.write(folder, files);
        files.keySet().forEach(name -> around.out().println("wrote " + folder.resolve(name)));
        next(options, folder).forEach(around.out()::println);
        return 0;
    }

    private static InitOptions fromFlags(Flags flags) {
        return new InitOptions(
                flags.provider()
                        .orElseThrow(() -> refused(
                                "--provider is required when standard input is not a terminal",
                                "specify one of " + String.join(", ", CloudProvider.NAMES))),
                flags.cluster().orElse(CLUSTER),
                plain(flags.version().orElseGet(InitDialogue::defaultVersion)),
                flags.terraform().orElse(false));
    }

    private InitOptions prompted(Flags flags) {
        var providers = String.join(", ", CloudProvider.NAMES);
        var provider = flags.provider()
                .orElseGet(() -> prompt("Provider (" + providers + ")", "none", InitDialogue::provider));
        var cluster =
                flags.cluster().orElseGet(() -> prompt("Cluster name", CLUSTER, name -> with(name, defaultVersion())));
        var version = flags.version()
                .orElseGet(() -> prompt("Kubernetes version", defaultVersion(), text -> with(CLUSTER, plain(text))));
        var terraform = flags.terraform()
                .orElseGet(() -> Scaffold.offersTerraform(provider)
                        && prompt("Provision the hosts with Terraform (yes, no)", "no", InitDialogue::yesOrNo)
                                .equals("yes"));
        return new InitOptions(provider, cluster, plain(version), terraform);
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
            around.err().println(String.join("; ", wrong));
        }
    }

    /** Returns the entered text, the default for an empty line, or empty at the end of input. */
    private Optional<String> answer(String question, String byDefault) {
        around.err().print(question + " [" + byDefault + "]: ");
        around.err().flush();
        try {
            var line = around.in().readLine();
            return Optional.ofNullable(line).map(text -> text.isBlank() ? byDefault : text.strip());
        } catch (IOException cause) {
            throw new UncheckedIOException("could not read standard input", cause);
        }
    }

    private static List<String> next(InitOptions options, Path folder) {
        var place = "  cd " + folder;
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
        return new OperatorException(FailureKind.USAGE, "initialize the cluster directory", "", why, next);
    }
}
