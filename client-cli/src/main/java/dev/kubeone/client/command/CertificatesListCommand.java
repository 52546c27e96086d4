package dev.kubeone.client.command;

import dev.kubeone.client.dialogue.CertificatesDialogue;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "list",
        description = {
            "List the certificates in the files and kubeconfigs of every host.",
            "Works without the Kubernetes API. Exits with 14 if a host or file could not be read."
        },
        footer = {"", "Example:", "  kubeone-client certificates list -m kubeone.yaml"})
final class CertificatesListCommand implements Callable<Integer> {
    @ParentCommand
    private CertificatesCommand certificates;

    @Mixin
    private QueryOptions options;

    @Override
    public Integer call() {
        return options.run(
                certificates.root(), (screen, server, sent) -> new CertificatesDialogue(screen, server).list(sent));
    }
}
