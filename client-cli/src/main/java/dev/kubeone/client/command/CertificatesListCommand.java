package dev.kubeone.client.command;

import dev.kubeone.client.dialogue.CertificatesDialogue;
import dev.kubeone.client.server.Purpose;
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
    private ClusterOption manifest;

    @Mixin
    private OutputOption output;

    @Mixin
    private HostKeysOption hostKeys;

    @Override
    public Integer call() {
        var root = certificates.root();
        var loaded = manifest.read(root.around());
        try (var server = root.servers().open(root.flags(), Purpose.WORK)) {
            var sent = ClusterOption.forWorker(loaded, server, root.around());
            hostKeys.confirm(sent, server, root.around());
            return new CertificatesDialogue(output.screen(root), server).list(sent);
        }
    }
}
