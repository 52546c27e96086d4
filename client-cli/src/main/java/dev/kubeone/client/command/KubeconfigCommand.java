package dev.kubeone.client.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kubeone.client.access.ClientIdentity;
import dev.kubeone.client.access.GeneratedKubeconfig;
import dev.kubeone.client.console.PrivateFile;
import dev.kubeone.client.run.Kubeconfigs;
import dev.kubeone.client.text.UtcTime;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

@Command(
        name = "kubeconfig",
        subcommands = KubeconfigGenerateCommand.class,
        description = {
            "Download the admin kubeconfig of a cluster.",
            "The kubeconfig grants full administrative access. It is encrypted for this process in "
                    + "transit and is never stored in readable form in a workflow history."
        },
        footer = {"", "Example:", "  kubeone-client kubeconfig prod -o prod.kubeconfig"})
final class KubeconfigCommand extends Subcommand {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "CLUSTER",
            description = "Cluster name. Uses the hosts of the last manifest that ran. For a cluster named "
                    + "generate, put -- before the name.")
    private String cluster = "";

    @Mixin
    private ClusterOption manifest;

    @Mixin
    private HostKeysOption hostKeys;

    @Option(
            names = {"-o", "--output-file"},
            scope = ScopeType.INHERIT,
            paramLabel = "FILE",
            description = "Write to this file with mode 0600. Default: standard output.")
    private String file = "";

    @Override
    public Integer call() {
        return manifest.reach(
                cluster, hostKeys, (found, server) -> write(new Kubeconfigs(server).fetch(found), "get nodes"));
    }

    /** @param named the cluster name that follows the subcommand, or "" */
    int generate(String named, ClientIdentity identity) {
        return manifest.reach(named.isEmpty() ? cluster : named, hostKeys, (found, server) -> {
            var kubeconfig = GeneratedKubeconfig.issue(server, found, identity);
            if (kubeconfig.limitedByCa()) {
                warn("the lifetime was shortened because the cluster's CA expires first");
            }
            notice("Issued a certificate for " + identity.user() + " in " + String.join(", ", identity.groups())
                    + ", valid until " + UtcTime.text(kubeconfig.expiresAtMs()));
            return write(kubeconfig.text().getBytes(UTF_8), "auth whoami");
        });
    }

    private int write(byte[] kubeconfig, String example) {
        if (file.isEmpty() || file.equals("-")) {
            console().out().writeBytes(kubeconfig);
            console().out().flush();
        } else {
            PrivateFile.write(
                    console().directory().resolve(file),
                    kubeconfig,
                    "the kubeconfig",
                    "specify a writable path with -o");
            notice("Wrote " + file + ". Try: kubectl --kubeconfig " + file + " " + example);
        }
        return 0;
    }
}
