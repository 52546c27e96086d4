package dev.kubeone.client.command;

import dev.kubeone.client.access.ClientIdentity;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "generate",
        description = {
            "Generate a kubeconfig for a user and groups.",
            "The private key is generated on this machine, and the worker signs its certificate with the cluster's CA. "
                    + "Kubernetes cannot revoke a certificate, so keep the lifetime short."
        },
        footer = {"", "Example:", "  kubeone-client kubeconfig generate prod --user ana --group developers --ttl 8h"})
final class KubeconfigGenerateCommand extends Subcommand {
    @ParentCommand
    private KubeconfigCommand parent;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "CLUSTER",
            description = "Cluster name. Uses the hosts from its latest run instead of a manifest.")
    private String cluster = "";

    @Option(
            names = {"--user", "--cn"},
            paramLabel = "NAME",
            description = "User name (the certificate's common name). Default: USER@HOSTNAME of this machine.")
    private String user = "";

    @Option(
            names = {"--group", "--on"},
            paramLabel = "NAME",
            description = "Group (an organization in the certificate). Can be repeated.")
    private List<String> groups = new ArrayList<>();

    @Option(
            names = {"-s", "--super-admin"},
            description = "Use the group system:masters, which bypasses authorization.")
    private boolean superAdmin;

    @Option(
            names = {"--ttl", "--lifetime"},
            defaultValue = "1h",
            paramLabel = "DURATION",
            description = "Lifetime of the certificate, such as 1h30m or 7d. Default: ${DEFAULT-VALUE}.")
    private String lifetime;

    @Override
    public Integer call() {
        return parent.generate(
                cluster, new ClientIdentity(user(), groups(), DurationOptions.lifetime("--ttl", lifetime)));
    }

    private String user() {
        return user.isEmpty() ? console().who() : checked(user);
    }

    private List<String> groups() {
        if (superAdmin == !groups.isEmpty()) {
            throw usage(
                    superAdmin ? "--group (--on) and --super-admin are mutually exclusive" : "no group is specified",
                    "specify either --group NAME or --super-admin");
        }
        return superAdmin
                ? List.of("system:masters")
                : groups.stream().map(KubeconfigGenerateCommand::checked).toList();
    }

    private static String checked(String name) {
        if (name.isBlank() || name.chars().anyMatch(Character::isISOControl)) {
            throw usage("a user or group name is blank or contains a control character", "correct --user or --group");
        }
        return name;
    }

    private static OperatorException usage(String why, String next) {
        return FailureKind.USAGE.error("generate a kubeconfig", "", why, next);
    }
}
